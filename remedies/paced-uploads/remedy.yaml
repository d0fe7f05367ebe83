order: 32
what:
  en: A large upload does not hold up the others
  de: Ein großer Upload hält die anderen nicht auf
change:
  en: limit how much unwritten data the kernel keeps
  de: begrenzen, wie viele ungeschriebene Daten der Kernel hält
cost:
  en: >-
    An upload is never faster than the link to the standby.
    The limit holds for all of the node's disks, and slows large writes to them.
  de: >-
    Ein Upload ist nie schneller als die Leitung zum Standby.
    Die Grenze gilt für alle Datenträger des Knotens und bremst dort große Schreibvorgänge.
before:
  en: >-
    Traefik 3 ends a request whose body takes over 60 s, which is 140 MB at 20 Mbit/s. If clients send larger files in one piece,
    raise transport.respondingTimeouts.readTimeout of its entry point.
  de: >-
    Traefik 3 beendet eine Anfrage, deren Inhalt länger als 60 s braucht; das sind 140 MB bei 20 Mbit/s. Senden Clients größere Dateien am Stück,
    erhöhen Sie transport.respondingTimeouts.readTimeout seines Entry Points.
needs: [durable-uploads]
proven_by: [large-upload]
parts:
  - {on: [standby, primary], script: cache.sh}
