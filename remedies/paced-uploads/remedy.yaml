order: 32
what:
  en: A large upload does not hold up the others
  de: Ein großer Upload hält die anderen nicht auf
change:
  en: limit how much unwritten data the kernel keeps
  de: begrenzen, wie viele ungeschriebene Daten der Kernel hält
cost:
  en: >-
    An upload is never faster than the line to the standby.
    The limit holds for all of the node's disks, and slows large writes to them.
  de: >-
    Ein Upload ist nie schneller als die Leitung zum Standby.
    Die Grenze gilt für alle Datenträger des Knotens und bremst dort große Schreibvorgänge.
needs: [durable-uploads]
proven_by: [large-upload]
parts:
  - {on: [standby, primary], script: cache.sh}
