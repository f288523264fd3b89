//! The texts of alarms: at the desk, in the mails to the shop, and for `alarm_url`. A title also has to fit after "Alarm over:".

use crate::macros::texts;

texts! {
    alarms: AlarmTexts {
        outage(names): en "Outage of {names}", de "Ausfall von {names}";
        planned_stop(names): en "Planned stop of {names}", de "Geplanter Stopp von {names}";
        stands_in(name, stand_in):
            en "{name} is stopped, and {stand_in} stands in.",
            de "{name} ist gestoppt und wird von {stand_in} vertreten.";
        machine_outage(count, addresses):
            en { One: "Outage on server {addresses}", Other: "Outage on servers {addresses}" },
            de { One: "Ausfall auf dem Server {addresses}", Other: "Ausfall auf den Servern {addresses}" };
        replicas_down(count, names):
            en { One: "{names} isn’t responding.", Other: "{names} aren’t responding." },
            de { One: "{names} antwortet nicht.", Other: "{names} antworten nicht." };
        replica_not_ready(name, reason): en "{name} is not ready: {reason}.", de "{name} ist nicht bereit: {reason}.";
        check_machines(count, addresses):
            en {
                One: "Check that server {addresses} is switched on and connected to the network.",
                Other: "Check that servers {addresses} are switched on and connected to the network.",
            },
            de {
                One: "Prüfen Sie, ob der Server {addresses} eingeschaltet und mit dem Netzwerk verbunden ist.",
                Other: "Prüfen Sie, ob die Server {addresses} eingeschaltet und mit dem Netzwerk verbunden sind.",
            };
        outage_action:
            en "Run the first command below in the folder you start the shop from. It starts anything that isn’t running. If that doesn’t help, the second command shows the cause.",
            de "Führen Sie den ersten Befehl in dem Ordner aus, aus dem Sie den Shop starten. Er startet alles, was nicht läuft. Hilft das nicht, zeigt der zweite Befehl die Ursache.";

        stranded: en "Copies that can’t be sold", de "Blockierte Exemplare";
        stranded_text:
            en {
                One: "{n} copy can’t be sold because the data it was recorded in has been lost.",
                Other: "{n} copies can’t be sold because the data they were recorded in has been lost.",
            },
            de {
                One: "{n} Exemplar kann nicht verkauft werden, weil die zugehörigen Daten verloren gegangen sind.",
                Other: "{n} Exemplare können nicht verkauft werden, weil die zugehörigen Daten verloren gegangen sind.",
            };
        stranded_action:
            en "Put them back on sale from the desk, or run this command in the shop’s folder.",
            de "Geben Sie sie in der Verwaltung wieder zum Verkauf frei, oder führen Sie diesen Befehl im Ordner des Shops aus.";
        show_stranded: en "Put them back on sale", de "Zum Verkauf freigeben";

        disk: en "Disk nearly full", de "Festplatte fast voll";
        disk_text(free):
            en "The shop’s disk has only {free} MB left. When it’s full, no more orders can be saved on it.",
            de "Auf der Festplatte des Shops sind nur noch {free} MB frei. Ist sie voll, lässt sich dort keine Bestellung speichern.";
        machine_disk_text(machine, free):
            en "The disk on server {machine} has only {free} MB left. When it’s full, no more orders can be saved on it.",
            de "Auf der Festplatte des Servers {machine} sind nur noch {free} MB frei. Ist sie voll, lässt sich dort keine Bestellung speichern.";
        disk_full: en "Disk full", de "Festplatte voll";
        disk_full_text:
            en "The shop’s disk is full. Nothing has been lost, and the shop will carry on automatically as soon as there’s space.",
            de "Die Festplatte des Shops ist voll. Es ist nichts verloren gegangen. Sobald wieder Platz frei ist, läuft der Shop automatisch weiter.";
        machine_disk_full_text(machine):
            en "The disk on server {machine} is full. Nothing has been lost, and the server will carry on automatically as soon as there’s space.",
            de "Die Festplatte des Servers {machine} ist voll. Es ist nichts verloren gegangen. Sobald wieder Platz frei ist, läuft der Server automatisch weiter.";
        disk_action:
            en "Move old backups and other large files somewhere else, or ask for a bigger disk. Don’t delete anything else in the shop’s data folder.",
            de "Verschieben Sie alte Sicherungen und andere große Dateien, oder lassen Sie die Festplatte vergrößern. Löschen Sie sonst nichts im Datenordner des Shops.";
        limit: en "Data close to its size limit", de "Speicherlimit fast erreicht";
        limit_reached: en "Data at its size limit", de "Speicherlimit erreicht";
        limit_text(names):
            en "The data on {names} is close to or over the size limit set by MOST_DATA_MIB. Nothing more can be saved there beyond that limit.",
            de "Die Daten von {names} haben das in MOST_DATA_MIB festgelegte Limit fast erreicht oder schon überschritten. Über das Limit hinaus wird dort nichts gespeichert.";
        limit_action:
            en "Raise or remove MOST_DATA_MIB, and restart the shop.",
            de "Erhöhen oder entfernen Sie MOST_DATA_MIB, und starten Sie den Shop neu.";

        mail: en "Emails not being sent", de "E-Mail-Versand gestört";
        mail_action:
            en "Check the email settings. Emails about orders are queued, and will be sent when the mail server is working again.",
            de "Prüfen Sie die E-Mail-Einstellungen. E-Mails zu Bestellungen bleiben im Postausgang und werden versandt, sobald der Mailserver wieder funktioniert.";

        backup_failed: en "Backup failed", de "Datensicherung fehlgeschlagen";
        backup_failed_text:
            en "The last backup failed, so your latest orders haven’t been backed up.",
            de "Die letzte Sicherung ist fehlgeschlagen, die neuesten Bestellungen sind daher nicht gesichert.";
        backup_command_text:
            en "The last backup was saved, but the command that copies it to another location failed.",
            de "Die letzte Sicherung wurde erstellt, aber der Befehl, der sie an einen anderen Ort kopiert, ist fehlgeschlagen.";
        backup_overdue: en "Backup overdue", de "Datensicherung überfällig";
        backup_overdue_text(time):
            en "A backup is overdue. The last one was made on {time}.",
            de "Eine Sicherung ist überfällig. Die letzte ist vom {time}.";
        no_backup_text: en "The first backup is overdue.", de "Die erste Sicherung ist überfällig.";
        backup_action:
            en "Make a backup from the desk, or run this command in the shop’s folder. If the backup fails, you’ll be told what needs fixing.",
            de "Erstellen Sie eine Sicherung in der Verwaltung oder mit diesem Befehl im Ordner des Shops. Schlägt sie fehl, wird der Grund angezeigt.";
        check_backups: en "Check the backups", de "Datensicherung prüfen";

        certificate: en "Certificate expiring", de "Zertifikat läuft ab";
        certificate_rejected: en "New certificate rejected", de "Neues Zertifikat abgelehnt";
        certificate_text(names, time):
            en "The HTTPS certificate on {names} is only valid until {time}. After that, customers will see a security warning in their browser.",
            de "Das HTTPS-Zertifikat auf {names} gilt nur bis {time}. Danach sieht Ihre Kundschaft im Browser eine Sicherheitswarnung.";
        rejection_text:
            en "The new certificate files can’t be used.",
            de "Die neuen Zertifikatsdateien lassen sich nicht verwenden.";
        certificate_action:
            en "Renew the certificate, then save it and its key to the files listed in env.cfg. The shop will pick them up without a restart.",
            de "Erneuern Sie das Zertifikat, und speichern Sie es samt Schlüssel in den Dateien, die in env.cfg angegeben sind. Der Shop übernimmt sie ohne Neustart.";

        payment: en "Online payment failing", de "Online-Zahlung gestört";
        key_action:
            en "Create a new key in Stripe and enter it in the settings.",
            de "Erstellen Sie bei Stripe einen neuen Schlüssel, und tragen Sie ihn in den Einstellungen ein.";
        provider_action:
            en "If Stripe isn’t reporting an outage, check that the shop’s servers can reach the internet.",
            de "Meldet Stripe keine Störung, prüfen Sie die Internetverbindung der Shop-Server.";
        simulation_action:
            en "Remove STRIPE_API_URL, and restart the shop.",
            de "Entfernen Sie STRIPE_API_URL, und starten Sie den Shop neu.";

        unpaid_orders: en "Many unpaid orders", de "Viele unbezahlte Bestellungen";
        unpaid_orders_text(held, all):
            en "Unpaid orders are holding {held} of your {all} copies, so other customers can’t buy them.",
            de "{held} Ihrer {all} Exemplare sind für unbezahlte Bestellungen reserviert, sodass andere sie nicht kaufen können.";
        unpaid_orders_action:
            en "Look through the unpaid orders. If they aren’t from real customers, choose “Cancel as fake orders” below the list. If they’re genuine, the alarm will clear as you pack them.",
            de "Sehen Sie die unbezahlten Bestellungen durch. Sind sie nicht echt, wählen Sie unter der Liste „Als Scheinbestellungen stornieren“. Sind sie echt, endet der Alarm, sobald genügend davon gepackt sind.";
        show_unpaid_orders: en "Show the unpaid orders", de "Unbezahlte Bestellungen anzeigen";
        visitor_limit: en "Customers turned away by the daily limit", de "Tageslimit hält Kundschaft vom Bestellen ab";
        visitor_limit_text:
            en "In the last four hours, a customer couldn’t order because too many unpaid orders had already come from their network or email address. This can happen when a school class orders its books.",
            de "In den letzten vier Stunden konnte jemand nicht bestellen, weil aus demselben Netzwerk oder von derselben E-Mail-Adresse schon zu viele unbezahlte Bestellungen kamen. Das kann vorkommen, wenn eine Schulklasse ihre Bücher bestellt.";
        visitor_limit_action:
            en "Look through today’s unpaid orders. If they’re genuine, raise “Unpaid copies per visitor per day” in the settings, which also ends this alarm. If they aren’t, cancel them as fake orders.",
            de "Sehen Sie die heutigen unbezahlten Bestellungen durch. Sind sie echt, erhöhen Sie in den Einstellungen das Limit für unbezahlte Exemplare; damit endet auch dieser Alarm. Sind sie nicht echt, stornieren Sie sie als Scheinbestellungen.";
        webhook: en "Order updates aren’t reaching your other software", de "Änderungen an Bestellungen erreichen Ihre andere Software nicht";
        webhook_text(reason):
            en "The service at webhook_url isn’t accepting messages about new and changed orders. {reason}",
            de "Der Dienst unter webhook_url nimmt keine Nachrichten über neue und geänderte Bestellungen an. {reason}";
        webhook_action:
            en "Check that service, and webhook_url and webhook_secret in env.cfg. Nothing is lost: the shop keeps trying, and catches up afterwards. If the service has answered with the status 410, the shop waits until you change one of the two settings or restart it.",
            de "Prüfen Sie den Dienst sowie webhook_url und webhook_secret in env.cfg. Es geht nichts verloren: Der Shop versucht es weiter und holt danach alles nach. Hat der Dienst mit dem Status 410 geantwortet, wartet der Shop, bis Sie eine der beiden Einstellungen ändern oder ihn neu starten.";
        change_limit: en "Change the limit", de "Limit ändern";
        shared_address: en "Customers share one network address", de "Die Kundschaft teilt sich eine Netzwerkadresse";
        shared_address_text(address):
            en "Several orders have come from {address}, which is a proxy or a gateway. The shop can’t tell the visitors behind it apart, so its usual limits per address don’t apply to them. Customers can order as usual, but so can a bot.",
            de "Mehrere Bestellungen kamen von {address}, einem Proxy oder Gateway. Der Shop kann die Besucher dahinter nicht unterscheiden, daher gelten die üblichen Limits pro Adresse für sie nicht. Die Kundschaft kann wie gewohnt bestellen, ein Bot aber auch.";
        shared_address_action:
            en "If you use a proxy, set it to send X-Forwarded-For. If the proxy runs on another server, also add its address to trusted_proxies in env.cfg. If the shop runs in a container, turn on IPv6 in the container’s network. Then restart the shop. You’ll find the steps on the manual’s page about proxies.",
            de "Bei einem Proxy: Stellen Sie ihn so ein, dass er X-Forwarded-For sendet. Läuft er auf einem anderen Server, tragen Sie außerdem seine Adresse in env.cfg bei trusted_proxies ein. Bei einem Container: Schalten Sie IPv6 in seinem Netzwerk ein. Starten Sie den Shop danach neu. Die Schritte stehen im Handbuch auf der Seite über Proxys.";
        connections: en "Too many connections", de "Zu viele Verbindungen";
        connections_text(names):
            en "New visitors are having to wait because {names} can’t accept any more connections.",
            de "Neue Besucher müssen warten, weil {names} keine weiteren Verbindungen annehmen kann.";
        connections_action:
            en "If the shop is just very busy, add a frontend or raise its limit on open files. If it’s being flooded from many addresses, ask your hosting provider to filter the traffic.",
            de "Ist nur sehr viel los, fügen Sie ein Frontend hinzu, oder erhöhen Sie das Limit für offene Dateien. Wird der Shop von vielen Adressen mit Anfragen überflutet, bitten Sie Ihren Hosting-Anbieter, diese zu filtern.";
        slow_pages:
            en "For some customers, pages are loading slowly or not at all.",
            de "Für einen Teil der Kundschaft laden die Seiten langsam oder gar nicht.";
        clock: en "Clock jumped ahead", de "Uhrzeit nach vorn gesprungen";
        shop_clock: en "The shop’s clock", de "Die Uhr des Shops";
        machine_clock(machine): en "The clock on server {machine}", de "Die Uhr des Servers {machine}";
        clock_text(clock, from, to):
            en "{clock} has jumped from {from} to {to}. For now, no overdue orders will be cancelled, and no customer data or old backups will be deleted. New orders and invoices will carry the new date permanently.",
            de "{clock} ist vom {from} auf den {to} gesprungen. Vorerst werden deshalb keine überfälligen Bestellungen storniert und keine Kundendaten oder alten Sicherungen gelöscht. Neue Bestellungen und Rechnungen erhalten dauerhaft das neue Datum.";
        clock_action:
            en "If the new date is wrong, correct the server’s clock, for example with this command. If it’s right, confirm it on the desk under System → Alarms. Online payments will fail until you do.",
            de "Ist das neue Datum falsch, stellen Sie die Uhr des Servers, etwa mit diesem Befehl. Stimmt es, bestätigen Sie es in der Verwaltung unter System → Alarme. Bis dahin schlagen Online-Zahlungen fehl.";
        clock_is_right:
            en "The new date is correct. I understand that overdue orders may be cancelled and old data deleted, and that this can’t be undone.",
            de "Das neue Datum stimmt. Überfällige Bestellungen dürfen storniert und alte Daten gelöscht werden. Das lässt sich nicht rückgängig machen.";
        confirm_clock: en "Confirm the date", de "Datum bestätigen";

        sells: en "The shop is open and selling.", de "Der Shop ist geöffnet, der Verkauf läuft.";
        no_sales: en "The shop can’t make any sales at the moment.", de "Der Shop kann derzeit nichts verkaufen.";
        browser_warning:
            en "However, customers see a security warning in their browser because the shop’s certificate has expired.",
            de "Ihre Kundschaft sieht im Browser allerdings eine Sicherheitswarnung, weil das Zertifikat abgelaufen ist.";
        fewer_copies:
            en "Until the missing catalog is back, orders for its copies wait for a confirmation. These have to wait too: packing or cancelling its orders, counter sales of its copies, gift cards, limited discount codes, stock counts and new books.",
            de "Bis der fehlende Katalog zurück ist, warten Bestellungen seiner Exemplare auf eine Bestätigung. Außerdem müssen warten: das Packen und Stornieren seiner Bestellungen, Ladenverkäufe seiner Exemplare, Gutscheine, begrenzte Rabattcodes, Zählungen und neue Bücher.";
        no_carts:
            en "Baskets, lists and accounts may not work.",
            de "Warenkörbe, Listen und Konten funktionieren womöglich nicht.";
        lost_address:
            en "Customers may not be able to reach the shop if its web address points to the part that has failed.",
            de "Führt die Webadresse zum ausgefallenen Teil, ist der Shop für Ihre Kundschaft womöglich nicht erreichbar.";

        subject_beginning(titles): en "Alarm: {titles}", de "Alarm: {titles}";
        subject_reminder(titles): en "Alarm continues: {titles}", de "Alarm dauert an: {titles}";
        subject_end(titles): en "Alarm over: {titles}", de "Alarm beendet: {titles}";
        began(time): en "It began on {time}.", de "Beginn: {time}.";
        lasted(since, until): en "It lasted from {since} until {until}.", de "Beginn: {since}. Ende: {until}.";
        ended(time): en "It ended on {time}.", de "Ende: {time}.";
        cause(reason): en "Cause: {reason}", de "Ursache: {reason}";
        what_to_do: en "What to do:", de "Was zu tun ist:";
        other_alarms(titles): en "These alarms are still active: {titles}.", de "Diese Alarme dauern an: {titles}.";
        no_other_alarm: en "There are no other alarms.", de "Es gibt keine weiteren Alarme.";
        next_mails:
            en "We’ll email you a reminder every day while this lasts, and let you know when it’s over.",
            de "Solange das anhält, erhalten Sie täglich eine Erinnerung, und danach eine Entwarnung.";
        show: en "Show the alarms", de "Alarme ansehen";
        test_subject: en "Test alarm", de "Probealarm";
        test_text(name):
            en "{name} sent this test from the desk. Real alarms will reach you the same way.",
            de "{name} hat diesen Probealarm aus der Verwaltung gesendet. Echte Alarme erreichen Sie auf demselben Weg.";

        heading: en "Alarms", de "Alarme";
        current: en "Right now", de "Aktuell";
        current_hint(time):
            en "A fault only raises an alarm after {time}, so a quick restart won’t wake anyone up.",
            de "Eine Störung löst erst nach {time} einen Alarm aus, damit ein kurzer Neustart niemanden weckt.";
        all_well: en "All is well", de "Alles in Ordnung";
        watched:
            en "The shop monitors its replicas, disks, clocks, backups, certificate, connections, email, online payments and unpaid orders.",
            de "Der Shop überwacht seine Serverprogramme, Festplatten, Uhren und Sicherungen, sein Zertifikat, Verbindungen, E-Mail, Online-Zahlung und unbezahlte Bestellungen.";
        raised_since(time): en "Alarm since {time}", de "Alarm seit {time}";
        not_raised: en "No alarm yet", de "Noch kein Alarm";
        receivers: en "Where alarms are sent", de "Benachrichtigungen";
        receivers_hint:
            en "You’re notified when an alarm starts, every day while it lasts, and when it’s over.",
            de "Sie werden benachrichtigt, wenn ein Alarm beginnt, danach täglich und wenn er endet.";
        by_mail: en "Email", de "E-Mail";
        mail_on(address): en "Sent to {address}, the shop’s own address.", de "An {address}, die Adresse des Shops.";
        mail_off: en "No mail server has been set up yet.", de "Es ist noch kein Mailserver eingerichtet.";
        by_url: en "Phone or chat", de "Handy oder Chat";
        url_on:
            en "Sent to the address set as alarm_url in env.cfg. This works even when email doesn’t.",
            de "An die Adresse, die in env.cfg als alarm_url eingetragen ist. Das funktioniert auch, wenn der E-Mail-Versand gestört ist.";
        url_off:
            en "Set alarm_url in env.cfg to a service such as ntfy or Slack. It’s the only way to be notified when email stops working.",
            de "Tragen Sie in env.cfg als alarm_url einen Dienst wie ntfy oder Slack ein. Nur so werden Sie benachrichtigt, wenn der E-Mail-Versand gestört ist.";
        heartbeat: en "Heartbeat", de "Lebenszeichen";
        heartbeat_on:
            en "As long as there are no alarms, the shop checks in regularly with the service set as heartbeat_url in env.cfg. That service alerts you if the check-ins stop.",
            de "Solange es keinen Alarm gibt, meldet sich der Shop regelmäßig bei dem Dienst, der in env.cfg als heartbeat_url eingetragen ist. Bleiben die Meldungen aus, benachrichtigt Sie der Dienst.";
        heartbeat_off:
            en "Set heartbeat_url in env.cfg to a service such as Healthchecks. It’s the only way to be notified when the whole shop is down.",
            de "Tragen Sie in env.cfg als heartbeat_url einen Dienst wie Healthchecks ein. Nur so erfahren Sie, dass der ganze Shop ausgefallen ist.";
        receiver_on: en "Set up", de "Eingerichtet";
        receiver_off: en "Not set up", de "Nicht eingerichtet";
        receiver_failing: en "Failing", de "Gestört";
        send_test: en "Send a test alarm", de "Probealarm senden";
        test_mailed(address):
            en "The mail server accepted the test alarm for {address}.",
            de "Der Mailserver hat den Probealarm für {address} angenommen.";
        test_posted:
            en "The service at alarm_url accepted the test alarm.",
            de "Der Dienst unter alarm_url hat den Probealarm angenommen.";
        test_not_posted(reason):
            en "The test alarm couldn’t be delivered to alarm_url. {reason}",
            de "Der Probealarm konnte nicht an alarm_url zugestellt werden. {reason}";
        test_nowhere:
            en "Nothing was sent because there’s nowhere to send alarms yet. Set up a mail server or alarm_url first.",
            de "Es wurde nichts gesendet, weil für Alarme noch kein Empfänger eingerichtet ist. Richten Sie zuerst einen Mailserver oder alarm_url ein.";
        call_refused(status):
            en "The service returned error {status}. Check the address.",
            de "Der Dienst antwortet mit dem Fehler {status}. Prüfen Sie die Adresse.";
        call_redirected(status):
            en "The service redirects to another address ({status}). Use that address instead.",
            de "Der Dienst leitet auf eine andere Adresse weiter ({status}). Tragen Sie stattdessen diese ein.";
        call_timeout: en "The service didn’t respond in time.", de "Der Dienst hat nicht rechtzeitig geantwortet.";
        call_connection:
            en "The service can’t be reached, or its certificate is not valid. Check the address.",
            de "Der Dienst ist nicht erreichbar, oder sein Zertifikat ist ungültig. Prüfen Sie die Adresse.";
        call_no_certificates:
            en "This server can’t make HTTPS connections. Install the ca-certificates package.",
            de "Dieser Server kann keine HTTPS-Verbindungen aufbauen. Installieren Sie das Paket ca-certificates.";

        call_unknown_check:
            en "The service doesn’t recognise this address, so it wouldn’t notice an outage. Copy the address from the service again.",
            de "Der Dienst kennt diese Adresse nicht und würde keinen Ausfall bemerken. Kopieren Sie die Adresse dort noch einmal.";
        heartbeat_fails(reason):
            en "The shop’s heartbeat isn’t reaching your monitoring service. {reason}",
            de "Das Lebenszeichen des Shops kommt nicht an. {reason}";

        account_action:
            en "Check your Stripe dashboard for outstanding tasks. Then press “Test the key” in the settings.",
            de "Sehen Sie im Dashboard von Stripe nach offenen Aufgaben. Testen Sie dann den Schlüssel in den Einstellungen.";

        no_certificate: en "No certificate", de "Kein Zertifikat";
        no_certificate_text:
            en "The shop doesn’t have an HTTPS certificate yet.",
            de "Der Shop hat noch kein HTTPS-Zertifikat erhalten.";
        renewal_action:
            en "The shop requests its certificate automatically, but this hasn’t worked. Run “bookend up” on the server to try again and see the cause.",
            de "Der Shop beantragt sein Zertifikat automatisch, das ist aber fehlgeschlagen. Führen Sie auf dem Server „bookend up“ aus. Der Befehl versucht es erneut und nennt die Ursache.";
    }
}
