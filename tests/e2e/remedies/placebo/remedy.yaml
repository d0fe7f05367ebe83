# Planted: it changes nothing that matters.
order: 2
what: {en: A placebo}
cost: {en: Nothing.}
proven_by: [partition-prod-from-mirror]
parts: [{on: [standby], script: note.sh}]
