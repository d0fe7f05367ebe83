#!/bin/sh
# secret: of what drbdsetup and drbdadm say, all but the secret that two nodes share.
without_secret() { sed 's/\(shared-secret[[:space:]]*\).*/\1"hidden";/'; }
