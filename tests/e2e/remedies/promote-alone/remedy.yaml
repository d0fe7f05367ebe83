# Planted: promotion without a third vote, which takes a cut line for a dead Primary.
order: 1
what: {en: The standby promotes itself}
cost: {en: A split brain.}
proven_by: [partition-prod-from-mirror]
parts: [{on: [standby], script: promote.sh}]
