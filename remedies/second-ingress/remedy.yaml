# Before the ways of promotion, so that a plan can stop short of those and still have this.
order: 52
what:
  en: A second ingress, and an address that moves
  de: Ein zweiter Ingress und eine Adresse, die umzieht
change:
  en: give users a second route to the service, through a second ingress and an address that moves (the provider's failover IP, or VRRP)
  de: Benutzern einen zweiten Weg zum Dienst geben, über einen zweiten Ingress und eine Adresse, die umzieht (Failover-IP des Providers oder VRRP)
cost:
  en: An address to rent, and a second ingress to keep running.
  de: Eine Adresse zur Miete und ein zweiter Ingress, der laufen muss.
before:
  en: "After the change, point the service's name at the new address, and only then verify: OpenCloud calls itself by that name."
  de: "Lassen Sie nach der Änderung den Namen des Dienstes auf die neue Adresse zeigen, und prüfen Sie erst dann: OpenCloud ruft sich selbst unter diesem Namen auf."
proven_by: [kill-control, partition-load-from-prod]
also_changes: [partition-load, isolate-second-ingress, partition-second-ingress-from-prod, partition-second-ingress-from-mirror,
               reboot-each-node, restart-each-daemon, restart-control-while-mirror-is-away]
parts:
  - on: [second_ingress]
    script: proxy.sh
    when: {entry: haproxy}
    packages: [haproxy]
    opens: [80, 443]
    twin_copies: {certificate: ingress}
    cost:
      en: A second copy of the certificate to renew. needrestart leaves this proxy alone, so restart second-ingress yourself after a security update.
      de: Eine zweite Kopie des Zertifikats, die erneuert werden muss. needrestart lässt diesen Proxy in Ruhe; starten Sie second-ingress nach einem Sicherheitsupdate selbst neu.
    before:
      en: >-
        Put the certificate and its key on the second ingress, as one file (/etc/ssl/cloud/ingress.pem, or --set certificate=PATH), and keep its port 443 free.
        It must reach both nodes with data through a private network or VPN, on port 9200 (or --set service_port=PORT).
      de: >-
        Legen Sie Zertifikat und Schlüssel als eine Datei auf den zweiten Ingress (/etc/ssl/cloud/ingress.pem oder --set certificate=PFAD), und halten Sie dort Port 443 frei.
        Er muss beide Knoten mit Daten über ein privates Netz oder VPN erreichen, auf Port 9200 (oder --set service_port=PORT).
  - on: [control]
    script: traefik.sh
    restarts_pod: true
    when: {entry: traefik}
    cost:
      en: >-
        A second Traefik. An update of Traefik closes one ingress after the other for some seconds, and a reload of a node's firewall closes that one.
        Each Ingress names the address that moves, so external-dns will point its hosts there.
      de: >-
        Ein zweiter Traefik. Ein Update von Traefik schließt einen Ingress nach dem anderen für einige Sekunden, das Neuladen einer Firewall den auf ihrem Knoten.
        Jeder Ingress nennt die Adresse, die umzieht; external-dns lässt seine Namen also dorthin zeigen.
    before:
      en: >-
        The second ingress must be a node of K3s, and the certificate must be in a Secret. Traefik takes ports 80 and 443 over from ServiceLB,
        which cuts users off until it has restarted; the other nodes then no longer answer there. See docs/how-to/k3s.md.
      de: >-
        Der zweite Ingress muss ein Knoten von K3s sein, und das Zertifikat muss in einem Secret liegen. Traefik übernimmt die Ports 80 und 443 von ServiceLB,
        was Benutzer bis zu seinem Neustart aussperrt; die anderen Knoten antworten dort danach nicht mehr. Siehe docs/how-to/k3s.md.
    unproven:
      en: Your Traefik's chart. The staging copy has no Helm controller, so there the change patches Traefik's objects instead.
      de: Das Chart Ihres Traefik. Die Staging-Kopie hat keinen Helm-Controller, daher werden dort Traefiks Objekte direkt angepasst.
  - {on: [ingress, second_ingress], script: port.sh, when: {entry: traefik}, packages: [curl, jq], opens: [80, 443]}
  - on: [ingress, second_ingress]
    script: address.sh
    when: {hoster: none}
    packages: [keepalived, curl, iputils-ping]
    keys: {password: ingress}
    cost:
      en: needrestart leaves keepalived alone.
      de: needrestart lässt keepalived in Ruhe.
    unproven:
      en: >-
        A provider's failover address. The staging copy moves its own by ARP. At a provider other than netcup, /etc/keepalived/address-is-here has to call an API,
        which takes longer and may allow only one move in minutes.
      de: >-
        Die Failover-Adresse eines Providers. Die Staging-Kopie zieht ihre per ARP um. Bei einem anderen Provider als netcup muss /etc/keepalived/address-is-here eine API aufrufen,
        was länger dauert und womöglich nur alle paar Minuten erlaubt ist.
  - on: [ingress, second_ingress]
    script: route.sh
    when: {hoster: netcup}
    packages: [curl, jq]
    cost:
      en: Both ingress nodes hold a token that controls all servers of your netcup account.
      de: Beide Ingress-Knoten tragen ein Token, das alle Server Ihres netcup-Kontos steuert.
    before:
      en: >-
        Order a failover IPv4 address at the netcup site where both ingress nodes are. Put a refresh token of netcup's API on both, readable only by root
        (/etc/hoster/token, or --set hoster_token=PATH). Each must reach port 443 of the other. See docs/how-to/hoster.md.
      de: >-
        Bestellen Sie eine Failover-IPv4-Adresse an dem netcup-Standort, an dem beide Ingress-Knoten stehen. Legen Sie auf beide ein Refresh-Token der netcup-API, nur für root lesbar
        (/etc/hoster/token oder --set hoster_token=PFAD). Jeder muss Port 443 des anderen erreichen. Siehe docs/how-to/hoster.md.
    unproven:
      en: >-
        netcup itself. The staging copy has a stand-in for its API and its router. Ask netcup how long a move takes, and how soon the next one is allowed.
      de: >-
        netcup selbst. Die Staging-Kopie hat einen Ersatz für dessen API und Router. Fragen Sie netcup, wie lange ein Umzug dauert und wie bald der nächste erlaubt ist.
  - on: [control]
    script: dns.sh
    when: {entry: traefik}
    cost:
      en: A CoreDNS on every node. A node that restarts while the only control node is down starts no pods.
      de: Ein CoreDNS auf jedem Knoten. Ein Knoten, der neu startet, während der einzige Steuerungsknoten fehlt, startet keine Pods.
  - {on: [primary, standby], script: name.sh}
cluster_file:
  roles: {second_ingress: ingress}
  moves_address: true
