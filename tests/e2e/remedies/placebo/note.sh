#!/bin/sh
in_place() { [ -e /etc/placebo ]; }
apply() { echo taken | put /etc/placebo; }
undo() { restore_files; }
