# Before the ways of promotion, so that a plan can stop short of those and still have this.
order: 52
what:
  en: A second ingress, and an address that moves
  de: Ein zweiter Ingress und eine Adresse, die umzieht
change:
  en: give users a second route to the service, through a second ingress and an address that moves (the hoster's failover IP, or VRRP)
  de: Benutzern einen zweiten Weg zum Dienst geben, über einen zweiten Ingress und eine Adresse, die umzieht (Failover-IP des Anbieters oder VRRP)
cost:
  en: An address to rent, and a second copy of the certificate to renew.
  de: Eine Adresse zur Miete und eine zweite Kopie des Zertifikats, die erneuert werden muss.
before:
  en: >-
    Put the certificate and its key on the second ingress, as one file (/etc/ssl/cloud/ingress.pem, or --set certificate=PATH), and keep its port 443 free.
    It must reach both nodes with data through a private network or VPN, on port 9200 (or --set service_port=PORT). Afterwards, point the service's name at the new address,
    and only then verify: OpenCloud calls itself by that name.
  de: >-
    Legen Sie Zertifikat und Schlüssel als eine Datei auf den zweiten Ingress (/etc/ssl/cloud/ingress.pem oder --set certificate=PFAD), und halten Sie dort Port 443 frei.
    Er muss beide Knoten mit Daten über ein privates Netz oder VPN erreichen, auf Port 9200 (oder --set service_port=PORT). Lassen Sie danach den Namen des Dienstes auf die neue Adresse zeigen,
    und prüfen Sie erst dann: OpenCloud ruft sich selbst unter diesem Namen auf.
unproven:
  en: >-
    A hoster's failover address. The twin moves its own by ARP. At a hoster, /etc/keepalived/address-is-here has to call an API,
    which takes longer and may allow only one move in minutes.
  de: >-
    Die Failover-Adresse eines Anbieters. Der Zwilling zieht seine per ARP um. Beim Anbieter muss /etc/keepalived/address-is-here eine API aufrufen,
    was länger dauert und womöglich nur alle paar Minuten erlaubt ist.
proven_by: [kill-control, partition-load-from-prod]
also_changes: [partition-load, isolate-second-ingress, partition-second-ingress-from-prod, partition-second-ingress-from-mirror,
               reboot-each-node, restart-each-daemon, restart-control-while-mirror-is-away]
parts:
  - {on: [second_ingress], script: proxy.sh, packages: [haproxy], twin_copies: {certificate: ingress}}
  - {on: [ingress, second_ingress], script: address.sh, packages: [keepalived, curl, iputils-ping], keys: {password: ingress}}
  - {on: [primary, standby], script: name.sh}
cluster_file:
  roles: {second_ingress: ingress}
  moves_address: true
