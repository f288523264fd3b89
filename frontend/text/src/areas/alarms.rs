//! The texts of alarms: at the desk, in the mails to the shop, and for `alarm_url`. A title also has to fit after "Alarm over:".

use crate::macros::texts;

texts! {
    alarms: AlarmTexts {
        outage(names): en "Outage of {names}", de "Ausfall von {names}";
        machine_outage(count, addresses):
            en { One: "Outage at the machine {addresses}", Other: "Outage at the machines {addresses}" },
            de { One: "Ausfall am Rechner {addresses}", Other: "Ausfall an den Rechnern {addresses}" };
        replicas_down(count, names):
            en { One: "{names} does not answer.", Other: "{names} do not answer." },
            de { One: "{names} antwortet nicht.", Other: "{names} antworten nicht." };
        replica_not_ready(name, reason): en "{name} is not ready: {reason}.", de "{name} ist nicht bereit: {reason}.";
        check_machines(count, addresses):
            en {
                One: "Check that the machine {addresses} is switched on and connected.",
                Other: "Check that the machines {addresses} are switched on and connected.",
            },
            de {
                One: "Prüfen Sie, ob der Rechner {addresses} eingeschaltet und verbunden ist.",
                Other: "Prüfen Sie, ob die Rechner {addresses} eingeschaltet und verbunden sind.",
            };
        outage_action:
            en "Run the first command in the folder where you open the shop: it starts what is missing. If that does not help, the second one shows the cause.",
            de "Führen Sie den ersten Befehl in dem Ordner aus, in dem Sie den Shop öffnen: Er startet, was fehlt. Hilft das nicht, zeigt der zweite die Ursache.";

        stranded: en "Copies that can’t be sold", de "Unverkäufliche Exemplare";
        stranded_text:
            en {
                One: "{n} copy can’t be sold, because the data that held it is lost.",
                Other: "{n} copies can’t be sold, because the data that held them is lost.",
            },
            de {
                One: "{n} Exemplar ist nicht verkäuflich, weil die zugehörigen Daten verloren sind.",
                Other: "{n} Exemplare sind nicht verkäuflich, weil die zugehörigen Daten verloren sind.",
            };
        stranded_action:
            en "Put them back on sale at the desk, or run this command in the shop’s folder.",
            de "Geben Sie sie in der Verwaltung wieder zum Verkauf frei, oder führen Sie diesen Befehl im Ordner des Shops aus.";
        show_stranded: en "Put them back on sale", de "Zum Verkauf freigeben";

        disk: en "Disk nearly full", de "Festplatte fast voll";
        disk_text(free):
            en "The shop’s disk has only {free} MB left. Once it is full, no order can be stored on it.",
            de "Auf der Festplatte des Shops sind nur noch {free} MB frei. Ist sie voll, lässt sich dort keine Bestellung speichern.";
        machine_disk_text(machine, free):
            en "The disk of the machine {machine} has only {free} MB left. Once it is full, no order can be stored on it.",
            de "Auf der Festplatte des Rechners {machine} sind nur noch {free} MB frei. Ist sie voll, lässt sich dort keine Bestellung speichern.";
        disk_full: en "Disk full", de "Festplatte voll";
        disk_full_text:
            en "The shop’s disk is full. Nothing is lost, and the shop goes on by itself once there is room.",
            de "Die Festplatte des Shops ist voll. Nichts ist verloren, und sobald Platz ist, geht es von selbst weiter.";
        machine_disk_full_text(machine):
            en "The disk of the machine {machine} is full. Nothing is lost, and the machine goes on by itself once there is room.",
            de "Die Festplatte des Rechners {machine} ist voll. Nichts ist verloren, und sobald Platz ist, geht es von selbst weiter.";
        disk_action:
            en "Move old backups and other large files elsewhere, or have the disk enlarged. Delete nothing else in the shop’s data folder.",
            de "Verschieben Sie alte Sicherungen und andere große Dateien, oder lassen Sie die Festplatte vergrößern. Löschen Sie sonst nichts im Datenordner des Shops.";
        limit: en "Data close to its size limit", de "Daten nahe der Größengrenze";
        limit_reached: en "Data at its size limit", de "Daten an der Größengrenze";
        limit_text(names):
            en "The data of {names} is close to the size that MOST_DATA_MIB allows, or above it. Beyond that size, nothing is stored there.",
            de "Die Daten von {names} liegen nahe an der Größe, die MOST_DATA_MIB erlaubt, oder darüber. Jenseits davon wird dort nichts gespeichert.";
        limit_action:
            en "Raise or remove MOST_DATA_MIB, and restart the shop.",
            de "Erhöhen oder entfernen Sie MOST_DATA_MIB, und starten Sie den Shop neu.";

        mail: en "Mails not being sent", de "E-Mail-Versand gestört";
        mail_action:
            en "Check the mail settings. Mails about orders wait, and are sent once the mail server works.",
            de "Prüfen Sie die E-Mail-Einstellungen. E-Mails zu Bestellungen warten und werden versandt, sobald der Mailserver arbeitet.";

        backup_failed: en "Backup failed", de "Datensicherung fehlgeschlagen";
        backup_failed_text:
            en "The last backup has failed, so the newest orders are in no backup.",
            de "Die letzte Sicherung ist fehlgeschlagen, die neuesten Bestellungen sind daher nicht gesichert.";
        backup_command_text:
            en "The last backup was written, but the command that copies it elsewhere has failed.",
            de "Die letzte Sicherung wurde geschrieben, aber der Befehl, der sie an einen anderen Ort kopiert, ist fehlgeschlagen.";
        backup_overdue: en "Backup overdue", de "Datensicherung überfällig";
        backup_overdue_text(time):
            en "A backup is overdue. The last one is from {time}.",
            de "Eine Sicherung ist überfällig. Die letzte ist vom {time}.";
        no_backup_text: en "The first backup is overdue.", de "Die erste Sicherung ist überfällig.";
        backup_action:
            en "Make a backup at the desk, or with this command in the shop’s folder. If it fails, it says what to put right.",
            de "Erstellen Sie eine Sicherung in der Verwaltung oder mit diesem Befehl im Ordner des Shops. Schlägt sie fehl, nennt sie den Grund.";
        check_backups: en "Check the backups", de "Datensicherung prüfen";

        certificate: en "Certificate running out", de "Zertifikat läuft ab";
        certificate_rejected: en "New certificate rejected", de "Neues Zertifikat abgelehnt";
        certificate_text(names, time):
            en "The certificate for HTTPS at {names} is valid only until {time}. After that, browsers warn customers of the shop.",
            de "Das Zertifikat für HTTPS bei {names} gilt nur bis {time}. Danach warnen Browser die Kundschaft vor dem Shop.";
        rejection_text:
            en "The files that should replace it can’t be used.",
            de "Die Dateien, die es ersetzen sollen, sind nicht verwendbar.";
        certificate_action:
            en "Renew the certificate, and put it and its key into the files that env.cfg names. The shop takes them without a restart.",
            de "Erneuern Sie das Zertifikat, und legen Sie es mit seinem Schlüssel in die Dateien, die env.cfg nennt. Der Shop übernimmt sie ohne Neustart.";

        payment: en "Online payment failing", de "Online-Zahlung gestört";
        key_action:
            en "Create a new key at Stripe, and enter it in the settings.",
            de "Erstellen Sie bei Stripe einen neuen Schlüssel, und tragen Sie ihn in den Einstellungen ein.";
        provider_action:
            en "If Stripe reports no outage, check that the shop’s machines can reach the internet.",
            de "Meldet Stripe keine Störung, prüfen Sie, ob die Rechner des Shops das Internet erreichen.";
        simulation_action:
            en "Remove STRIPE_API_URL, and restart the shop.",
            de "Entfernen Sie STRIPE_API_URL, und starten Sie den Shop neu.";

        unpaid_orders: en "Many unpaid orders", de "Viele unbezahlte Bestellungen";
        unpaid_orders_text(held, all):
            en "Unpaid orders are holding {held} of your {all} copies, so other customers can’t buy them.",
            de "Unbezahlte Bestellungen halten {held} Ihrer {all} Exemplare fest, sodass andere sie nicht kaufen können.";
        unpaid_orders_action:
            en "Look through the unpaid orders. If they are not from real customers, choose “Cancel as fake orders” below the list. If they are real, the alarm ends as you pack them.",
            de "Sehen Sie die unbezahlten Bestellungen durch. Sind sie nicht echt, wählen Sie unter der Liste „Als Scheinbestellungen stornieren“. Sind sie echt, endet der Alarm, während Sie sie packen.";
        show_unpaid_orders: en "Show the unpaid orders", de "Unbezahlte Bestellungen anzeigen";
        shared_address: en "Customers share one network address", de "Die Kundschaft teilt sich eine Netzwerkadresse";
        shared_address_text(address):
            en "Several orders have come from {address}, which is a proxy or a gateway. The shop can’t tell the visitors behind it apart, so it does not limit them by address. Customers can order as usual, but so can a bot.",
            de "Mehrere Bestellungen kamen von {address}, einem Proxy oder Gateway. Der Shop kann die Besucher dahinter nicht unterscheiden und begrenzt sie deshalb nicht nach Adresse. Die Kundschaft kann wie gewohnt bestellen, ein Bot aber auch.";
        shared_address_action:
            en "For a proxy, have it send X-Forwarded-For. If it runs on another machine, also add its address to trusted_proxies in env.cfg. For a container, turn on IPv6 in its network. Then restart the shop. The manual’s page on proxies has the steps.",
            de "Bei einem Proxy: Lassen Sie ihn X-Forwarded-For senden. Läuft er auf einem anderen Rechner, tragen Sie außerdem seine Adresse in env.cfg bei trusted_proxies ein. Bei einem Container: Schalten Sie IPv6 in seinem Netzwerk ein. Starten Sie den Shop danach neu. Die Schritte stehen im Handbuch auf der Seite über Proxys.";
        connections: en "Too many connections", de "Zu viele Verbindungen";
        connections_text(names):
            en "New visitors have to wait, because {names} can’t accept any more connections.",
            de "Neue Besucher müssen warten, weil {names} keine weiteren Verbindungen annehmen kann.";
        connections_action:
            en "If the shop is just very busy, add a frontend, or allow it more open files. If it is a flood from many addresses, ask your hosting provider to filter it.",
            de "Ist nur sehr viel los, fügen Sie ein Frontend hinzu oder erlauben Sie dem Shop mehr offene Dateien. Ist es eine Flut von vielen Adressen, bitten Sie Ihren Hosting-Anbieter, sie zu filtern.";
        slow_pages:
            en "Pages load slowly for some customers, or not at all.",
            de "Für einen Teil der Kundschaft laden die Seiten langsam oder gar nicht.";
        clock: en "Clock jumped ahead", de "Uhr vorgesprungen";
        shop_clock: en "The shop’s clock", de "Die Uhr des Shops";
        machine_clock(machine): en "The clock of the machine {machine}", de "Die Uhr des Rechners {machine}";
        clock_text(clock, from, to):
            en "{clock} has jumped from {from} to {to}. For now it cancels no overdue order, and deletes no customer’s data and no old backup. New orders and invoices get the new date, and keep it.",
            de "{clock} ist vom {from} auf den {to} gesprungen. Vorerst werden deshalb keine überfälligen Bestellungen storniert und keine Kundendaten oder alten Sicherungen gelöscht. Neue Bestellungen und Rechnungen erhalten dauerhaft das neue Datum.";
        clock_action:
            en "If the new date is wrong, set the machine’s clock, for example with this command. If it is right, confirm it at the desk under System, Alarms: until then, online payments fail.",
            de "Ist das neue Datum falsch, stellen Sie die Uhr des Rechners, etwa mit diesem Befehl. Stimmt es, bestätigen Sie es in der Verwaltung unter System, Alarme: Bis dahin scheitern Online-Zahlungen.";
        clock_is_right:
            en "The new date is right. Overdue orders may be cancelled and old data deleted, which can’t be undone.",
            de "Das neue Datum stimmt. Überfällige Bestellungen dürfen storniert und alte Daten gelöscht werden; das ist endgültig.";
        confirm_clock: en "Confirm the date", de "Datum bestätigen";

        sells: en "The shop is open and selling.", de "Der Shop ist geöffnet und verkauft.";
        no_sales: en "The shop can’t sell at the moment.", de "Der Shop kann derzeit nicht verkaufen.";
        browser_warning:
            en "But browsers warn customers of it, because its certificate has ended.",
            de "Browser warnen die Kundschaft aber vor ihm, weil sein Zertifikat abgelaufen ist.";
        fewer_copies:
            en "Some copies can’t be bought meanwhile.",
            de "Einige Exemplare lassen sich solange nicht kaufen.";
        no_carts:
            en "Carts, lists and accounts may not work.",
            de "Warenkörbe, Listen und Konten funktionieren womöglich nicht.";
        lost_address:
            en "Customers may not reach it if its address leads to the part that has failed.",
            de "Führt seine Adresse zum ausgefallenen Teil, erreicht die Kundschaft ihn womöglich nicht.";

        subject_beginning(titles): en "Alarm: {titles}", de "Alarm: {titles}";
        subject_reminder(titles): en "Alarm continues: {titles}", de "Alarm dauert an: {titles}";
        subject_end(titles): en "Alarm over: {titles}", de "Alarm beendet: {titles}";
        began(time): en "It began on {time}.", de "Beginn: {time}.";
        lasted(since, until): en "It lasted from {since} until {until}.", de "Beginn: {since}. Ende: {until}.";
        ended(time): en "It ended on {time}.", de "Ende: {time}.";
        cause(reason): en "Cause: {reason}", de "Ursache: {reason}";
        what_to_do: en "What to do:", de "Was zu tun ist:";
        other_alarms(titles): en "These alarms continue: {titles}.", de "Diese Alarme dauern an: {titles}.";
        no_other_alarm: en "No other alarm remains.", de "Es gibt keinen weiteren Alarm.";
        next_mails:
            en "You get a reminder every day while this lasts, and a mail when it is over.",
            de "Solange das anhält, erhalten Sie täglich eine Erinnerung, und danach eine Entwarnung.";
        show: en "Show the alarms", de "Alarme ansehen";
        test_subject: en "Test alarm", de "Probealarm";
        test_text(name):
            en "{name} has sent this test from the desk. Real alarms reach you in the same way.",
            de "{name} hat diese Probe aus der Verwaltung gesendet. Echte Alarme erreichen Sie auf demselben Weg.";

        heading: en "Alarms", de "Alarme";
        current: en "Right now", de "Aktuell";
        current_hint(time):
            en "A fault becomes an alarm after {time}, so that a restart wakes nobody.",
            de "Eine Störung wird nach {time} zum Alarm, damit ein Neustart niemanden weckt.";
        all_well: en "All is well", de "Alles in Ordnung";
        watched:
            en "The shop watches its replicas, disks, clocks, backups, certificate, connections, mail, online payment and unpaid orders.",
            de "Der Shop überwacht seine Serverprogramme, Festplatten, Uhren und Sicherungen, sein Zertifikat, Verbindungen, E-Mail, Online-Zahlung und unbezahlte Bestellungen.";
        raised_since(time): en "Alarm since {time}", de "Alarm seit {time}";
        not_raised: en "No alarm yet", de "Noch kein Alarm";
        receivers: en "Where alarms go", de "Wohin Alarme gehen";
        receivers_hint:
            en "An alarm is sent when it begins, every day while it lasts, and when it is over.",
            de "Ein Alarm wird gemeldet, wenn er beginnt, täglich, solange er anhält, und wenn er endet.";
        by_mail: en "E-mail", de "E-Mail";
        mail_on(address): en "To {address}, the shop’s own address.", de "An {address}, die Adresse des Ladens.";
        mail_off: en "The shop has no mail server yet.", de "Der Shop hat noch keinen Mailserver.";
        by_url: en "Phone or chat", de "Handy oder Chat";
        url_on:
            en "To the address in alarm_url of env.cfg. It also works when mail does not.",
            de "An die Adresse in alarm_url der env.cfg. Das geht auch, wenn E-Mail gestört ist.";
        url_off:
            en "Set alarm_url in env.cfg to a service such as ntfy or Slack. Nothing else can tell you that mail fails.",
            de "Tragen Sie in env.cfg als alarm_url einen Dienst wie ntfy oder Slack ein. Nur so erfahren Sie, dass E-Mail gestört ist.";
        heartbeat: en "Heartbeat", de "Lebenszeichen";
        heartbeat_on:
            en "While there is no alarm, the shop calls heartbeat_url of env.cfg. That service tells you when the calls stop.",
            de "Solange es keinen Alarm gibt, ruft der Shop heartbeat_url der env.cfg auf. Der Dienst meldet, wenn die Aufrufe ausbleiben.";
        heartbeat_off:
            en "Set heartbeat_url in env.cfg to a service such as Healthchecks. Nothing else can tell you that the whole shop is down.",
            de "Tragen Sie in env.cfg als heartbeat_url einen Dienst wie Healthchecks ein. Nur so erfahren Sie, dass der ganze Shop ausgefallen ist.";
        receiver_on: en "Set up", de "Eingerichtet";
        receiver_off: en "Not set up", de "Nicht eingerichtet";
        receiver_failing: en "Failing", de "Gestört";
        send_test: en "Send a test alarm", de "Probealarm senden";
        test_mailed(address):
            en "The mail server has taken the test alarm for {address}.",
            de "Der Mailserver hat den Probealarm für {address} angenommen.";
        test_posted: en "alarm_url has taken the test alarm.", de "alarm_url hat den Probealarm angenommen.";
        test_not_posted(reason):
            en "alarm_url has not taken the test alarm. {reason}",
            de "alarm_url hat den Probealarm nicht angenommen. {reason}";
        test_nowhere:
            en "Nothing was sent, because alarms have nowhere to go. Set up a mail server or alarm_url first.",
            de "Nichts wurde gesendet, weil Alarme kein Ziel haben. Richten Sie zuerst einen Mailserver oder alarm_url ein.";
        call_refused(status):
            en "The service answers with the error {status}. Check the address.",
            de "Der Dienst antwortet mit dem Fehler {status}. Prüfen Sie die Adresse.";
        call_redirected(status):
            en "The service points to another address ({status}). Enter that one.",
            de "Der Dienst verweist auf eine andere Adresse ({status}). Tragen Sie diese ein.";
        call_timeout: en "The service does not answer in time.", de "Der Dienst antwortet nicht rechtzeitig.";
        call_connection:
            en "The service can’t be reached, or its certificate is not valid. Check the address.",
            de "Der Dienst ist nicht erreichbar, oder sein Zertifikat ist ungültig. Prüfen Sie die Adresse.";
        call_no_certificates:
            en "This machine can’t use HTTPS. Install the package ca-certificates.",
            de "Dieser Rechner kann kein HTTPS verwenden. Installieren Sie das Paket ca-certificates.";

        call_unknown_check:
            en "The service has no check at this address, so it would not notice an outage. Copy the address from there again.",
            de "Der Dienst kennt diese Adresse nicht und würde keinen Ausfall bemerken. Kopieren Sie die Adresse dort noch einmal.";
        heartbeat_fails(reason): en "The shop’s heartbeat does not arrive. {reason}", de "Das Lebenszeichen des Shops kommt nicht an. {reason}";

        account_action:
            en "Look for open tasks in Stripe’s dashboard. Then press “Test the key” in the settings.",
            de "Sehen Sie im Dashboard von Stripe nach offenen Aufgaben. Testen Sie dann den Schlüssel in den Einstellungen.";

        no_certificate: en "No certificate", de "Kein Zertifikat";
        no_certificate_text:
            en "The shop has not got a certificate for HTTPS yet.",
            de "Der Shop hat noch kein Zertifikat für HTTPS erhalten.";
        renewal_action:
            en "The shop asks for one by itself, but has failed. Run “bookend up” on the server: it tries again, and names the cause.",
            de "Der Shop beantragt es selbst, hatte aber keinen Erfolg. Führen Sie auf dem Server „bookend up“ aus: Das versucht es erneut und nennt die Ursache.";
    }
}
