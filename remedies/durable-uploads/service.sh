#!/bin/sh
# OpenCloud then answers when it has stored an upload, not before. Other services ignore the variable.

set_env() { [ -z "${pods:-}" ] || kube set env deployment --selector "${pods:-}" "$1"; }

in_place() { [ -z "${pods:-}" ] || set_env --list | grep -qx OC_ASYNC_UPLOADS=false; }
apply() { set_env OC_ASYNC_UPLOADS=false; }
undo() { set_env OC_ASYNC_UPLOADS-; }
