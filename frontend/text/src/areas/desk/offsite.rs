//! The desk's texts about the off-site copy, and its alarm. A hint in two parts has a command or a setting between them.

use crate::macros::texts;

texts! {
    desk_offsite: DeskOffsiteTexts {
        title: en "Off-site copy", de "Externe Sicherung";
        about:
            en "When this is on, every change is encrypted and sent to online storage within a minute, so losing the server doesn’t mean losing your orders.",
            de "Ist sie eingeschaltet, sendet der Shop jede Änderung binnen einer Minute verschlüsselt an einen Online-Speicher. Geht der Server verloren, bleiben Ihre Bestellungen erhalten.";
        none:
            en "The off-site copy is switched off. If you lose this server, you’ll also lose any backup files that are only stored on it.",
            de "Die externe Sicherung ist ausgeschaltet. Geht dieser Server verloren, sind auch alle Sicherungsdateien weg, die nur dort liegen.";
        set_up: en "Set up the off-site copy", de "Externe Sicherung einrichten";
        change: en "Change or stop", de "Ändern oder beenden";
        stored(when):
            en "Everything up to {when} has been copied off-site.",
            de "Alles bis {when} ist außerhalb dieses Servers gesichert.";
        lacks_replicas:
            en "One of the shop’s servers isn’t responding. Any changes stored only on that server are missing from the off-site copy.",
            de "Ein Server des Shops antwortet nicht. Änderungen, die nur dort gespeichert sind, fehlen in der externen Sicherung.";
        unknown:
            en "The settings can’t be read at the moment, so the status of the off-site copy is unknown.",
            de "Die Einstellungen sind gerade nicht lesbar, daher ist der Stand der externen Sicherung unbekannt.";
        sending_base(percent):
            en "Uploading a full copy: {percent}%. You can leave this page.",
            de "Die vollständige Kopie wird hochgeladen: {percent}\u{a0}%. Sie können diese Seite verlassen.";
        starting: en "Copying is about to start.", de "Die Sicherung beginnt in Kürze.";
        refresh: en "Refresh", de "Aktualisieren";
        failing:
            en "The latest changes haven’t been copied. The shop will try again automatically.",
            de "Die neuesten Änderungen sind nicht gesichert. Der Shop versucht es automatisch erneut.";
        upkeep_failing:
            en "The off-site copy is up to date, but the shop couldn’t upload its daily full copy or delete the old ones.",
            de "Die externe Sicherung ist aktuell, aber der Shop konnte die tägliche vollständige Kopie nicht hochladen oder die alten nicht löschen.";
        recovery_file: en "Recovery file", de "Wiederherstellungsdatei";
        current_code(code):
            en "Your current recovery file has the code {code}. If you’ve lost that file, set up the off-site copy again.",
            de "Die gültige Datei hat den Code {code}. Haben Sie diese Datei verloren, richten Sie die externe Sicherung neu ein.";
        needs_file:
            en "You need a new recovery file. The off-site copy’s bucket, access key or encryption key has changed, so the file you saved may no longer restore the shop.",
            de "Sie brauchen eine neue Wiederherstellungsdatei. Bucket, Zugangsschlüssel oder Verschlüsselung der externen Sicherung haben sich geändert, daher lässt sich der Shop mit der bisherigen Datei womöglich nicht mehr wiederherstellen.";
        new_file_at_desk:
            en "Press “Change or stop” and set up the off-site copy again. Keep the old file too.",
            de "Wählen Sie „Ändern oder beenden“, und richten Sie die externe Sicherung neu ein. Behalten Sie auch die bisherige Datei.";
        new_file_on_server:
            en "Keep the old file too, and ask the person who runs your server to run this command:",
            de "Behalten Sie auch die bisherige Datei, und bitten Sie Ihre Serverbetreuung, diesen Befehl auszuführen:";
        in_env_cfg:
            en "The bucket is set in the env.cfg file on the shop’s server.",
            de "Der Bucket ist in der Datei env.cfg auf dem Server des Shops eingetragen.";
        lacks_key:
            en {
                before: "For the person who runs your server: a bucket is set in the env.cfg file, but nothing is being copied yet. To start copying, run ",
                after: " on the shop’s server.",
            },
            de {
                before: "Für Ihre Serverbetreuung: In der Datei env.cfg ist ein Bucket eingetragen, aber es wird noch nichts gesichert. Um die Sicherung zu starten, führen Sie ",
                after: " auf dem Server des Shops aus.",
            };
        only_in_env_cfg:
            en "This shop’s backups are encrypted with a key that belongs to the person who runs your server. Ask them to set up the off-site copy in the env.cfg file.",
            de "Die Sicherungen dieses Shops sind mit einem Schlüssel Ihrer Serverbetreuung verschlüsselt. Bitten Sie sie, die externe Sicherung in der Datei env.cfg einzurichten.";
        in_rehearsal:
            en "This is a rehearsal, so nothing is sent to the bucket.",
            de "Dies ist ein Probelauf, daher wird nichts an den Bucket gesendet.";

        step_one: en "Step 1 of 2: your storage", de "Schritt 1 von 2: Ihr Speicher";
        step_one_about:
            en "You need an account with an online storage provider. You may want the person who runs your server to do this step. Create a private bucket with any S3-compatible storage provider, and an access key with permission to list, read, write and delete the files in it.",
            de "Sie brauchen ein Konto bei einem Anbieter von Online-Speicher. Diesen Schritt können Sie auch Ihrer Serverbetreuung überlassen. Legen Sie bei einem Anbieter von S3-kompatiblem Speicher einen privaten Bucket an, dazu einen Zugangsschlüssel, der dessen Dateien auflisten, lesen, schreiben und löschen darf.";
        replaces:
            en "Your current off-site copy keeps running until you finish step 2. You’ll get a new recovery file.",
            de "Die bisherige Sicherung läuft weiter, bis Sie Schritt 2 abschließen. Sie erhalten eine neue Wiederherstellungsdatei.";
        endpoint: en "Endpoint", de "Endpunkt";
        endpoint_hint:
            en "Your provider shows this with the bucket’s details, for example https://s3.eu-west-2.amazonaws.com.",
            de "Ihr Anbieter zeigt ihn beim Bucket an, zum Beispiel https://s3.eu-central-1.amazonaws.com.";
        bucket: en "Bucket", de "Bucket";
        region: en "Region (optional)", de "Region (optional)";
        region_hint:
            en "Leave this blank unless you’re asked for it.",
            de "Nur ausfüllen, wenn Sie danach gefragt werden.";
        key_id: en "Access key ID", de "ID des Zugangsschlüssels";
        secret: en "Secret access key", de "Geheimer Zugangsschlüssel";
        secret_kept:
            en "Leave this blank to keep the key you’ve already entered.",
            de "Leer lassen, um den bereits eingegebenen Schlüssel zu behalten.";
        test: en "Check connection and continue", de "Verbindung prüfen und weiter";
        invalid_endpoint:
            en "Enter the web address of the storage service, such as s3.eu-west-2.amazonaws.com.",
            de "Geben Sie die Webadresse des Speicherdienstes ein, etwa s3.eu-central-1.amazonaws.com.";
        invalid_bucket:
            en "Enter the name of the bucket, without spaces or a folder.",
            de "Geben Sie den Namen des Buckets ein, ohne Leerzeichen und ohne Ordner.";
        invalid_region:
            en "Enter the short name of the region, such as eu-west-2.",
            de "Geben Sie den Kurznamen der Region ein, etwa eu-central-1.";
        invalid_key:
            en "Enter this exactly as your storage provider shows it. If you have a recovery file, you’ll also find it there.",
            de "Geben Sie diesen Wert so ein, wie Ihr Speicheranbieter ihn anzeigt. Er steht auch in Ihrer Wiederherstellungsdatei, falls Sie eine haben.";
        test_failed:
            en "The connection check failed. Nothing has been saved.",
            de "Die Verbindungsprüfung ist fehlgeschlagen. Es wurde nichts gespeichert.";

        step_two: en "Step 2 of 2: your recovery file", de "Schritt 2 von 2: Ihre Wiederherstellungsdatei";
        test_passed(bucket): en "The bucket {bucket} passed the check.", de "Der Bucket {bucket} funktioniert.";
        keeps_deleted_files:
            en "This bucket keeps deleted files as old versions. You pay for their storage, and they still contain customer data that you’ve erased. If you haven’t already, add a lifecycle rule on your provider’s website so that old versions expire after a few days.",
            de "Dieser Bucket bewahrt gelöschte Dateien als alte Versionen auf. Sie kosten Speicherplatz und enthalten auch Kundendaten, die Sie gelöscht haben. Falls noch nicht geschehen, legen Sie bei Ihrem Anbieter eine Lebenszyklusregel an, die alte Versionen nach einigen Tagen entfernt.";
        step_two_about:
            en "The off-site copy can only be read with this file. The shop doesn’t keep the file, so you won’t be able to download it again later.",
            de "Nur mit dieser Datei lässt sich die externe Sicherung lesen. Der Shop bewahrt sie nicht auf und kann sie Ihnen später nicht noch einmal geben.";
        download: en "Download the recovery file", de "Wiederherstellungsdatei herunterladen";
        keep_it:
            en "Keep it in a password manager and in one other safe place. The file gives access to the whole shop, including your customers’ data.",
            de "Bewahren Sie sie in einem Passwortmanager und an einem zweiten sicheren Ort auf. Wer sie hat, kann den ganzen Shop samt Kundendaten lesen.";
        keep_old_file:
            en "Keep your previous recovery file too. It’s the only one that can open what has been copied so far.",
            de "Behalten Sie auch Ihre bisherige Wiederherstellungsdatei. Nur mit ihr lässt sich lesen, was bisher gesichert wurde.";
        cancel: en "Cancel", de "Abbrechen";
        code: en "Code from the file", de "Code aus der Datei";
        code_hint:
            en "Open the file and enter the six-digit code from the second line.",
            de "Öffnen Sie die Datei, und geben Sie den sechsstelligen Code aus der zweiten Zeile ein.";
        wrong_code:
            en "That code doesn’t match. Check the digits. If they’re correct, your file is from a different attempt, so download it again above.",
            de "Der Code stimmt nicht. Prüfen Sie die Ziffern. Sind sie richtig, stammt Ihre Datei aus einem anderen Versuch. Laden Sie sie dann oben erneut herunter.";
        start: en "I’ve saved the file – start copying", de "Datei ist gespeichert: Sicherung starten";
        start_again:
            en "This page has expired. Please enter the details again.",
            de "Diese Seite ist abgelaufen. Bitte geben Sie die Daten erneut ein.";

        stop_title: en "Stop the off-site copy", de "Externe Sicherung beenden";
        stop_about:
            en "The files stay in the bucket until you delete them, and you can still open them with your recovery file.",
            de "Die Dateien im Bucket bleiben erhalten, bis Sie sie löschen, und lassen sich weiterhin mit Ihrer Wiederherstellungsdatei öffnen.";
        stop_sure:
            en "I understand that new orders will no longer be copied",
            de "Mir ist klar, dass neue Bestellungen nicht mehr gesichert werden";
        stop: en "Stop copying", de "Sicherung beenden";
        stop_unconfirmed:
            en "The off-site copy is still running. To stop it, tick the box first.",
            de "Die Sicherung läuft weiter. Um sie zu beenden, setzen Sie zuerst das Häkchen.";

        unreachable:
            en "The storage service isn’t responding. Check the endpoint, and see whether your provider is reporting an outage.",
            de "Der Speicherdienst antwortet nicht. Prüfen Sie den Endpunkt und ob der Anbieter eine Störung meldet.";
        wrong_key:
            en "The storage service rejected the access key. Copy and paste the key ID and secret key again, or create a new key.",
            de "Der Speicherdienst akzeptiert den Zugangsschlüssel nicht. Kopieren Sie ID und geheimen Schlüssel erneut, oder erstellen Sie einen neuen.";
        forbidden:
            en "This access key doesn’t have permission to use the bucket. Check the bucket’s name, and give the key permission to list, read, write and delete the files in it.",
            de "Der Zugangsschlüssel darf diesen Bucket nicht nutzen. Prüfen Sie den Namen des Buckets, und erlauben Sie dem Schlüssel, dessen Dateien aufzulisten, zu lesen, zu schreiben und zu löschen.";
        no_bucket:
            en "The storage service has no bucket with this name. Check the name, or create the bucket first.",
            de "Beim Speicherdienst gibt es keinen Bucket mit diesem Namen. Prüfen Sie den Namen, oder legen Sie den Bucket dort an.";
        wrong_region:
            en "The bucket is in another region. Enter the region and the endpoint that your provider shows for it.",
            de "Der Bucket liegt in einer anderen Region. Geben Sie die Region und den Endpunkt ein, die Ihr Anbieter dafür anzeigt.";
        clock:
            en "The storage service refused access because the clock on the shop’s server is wrong. Ask the person who runs your server to correct it.",
            de "Der Speicherdienst verweigert den Zugriff, weil die Uhr des Shop-Servers falsch geht. Bitten Sie Ihre Serverbetreuung, die Uhr zu stellen.";
        no_room:
            en "The bucket is full. Increase its storage limit with your provider.",
            de "Der Bucket ist voll. Erhöhen Sie das Speicherlimit bei Ihrem Anbieter.";
        usage_limit:
            en "Your storage account has reached its limit for downloads or requests. Increase the limit with your provider, or wait until it’s reset.",
            de "Ihr Speicherkonto hat sein Limit für Downloads oder Anfragen erreicht. Erhöhen Sie das Limit bei Ihrem Anbieter, oder warten Sie, bis es zurückgesetzt wird.";
        unexpected:
            en "This endpoint doesn’t appear to be S3 storage. Check that you’ve entered the address of the S3 service rather than the provider’s website.",
            de "Der Endpunkt scheint kein S3-Speicher zu sein. Prüfen Sie, ob Sie die Adresse des S3-Dienstes eingetragen haben und nicht die Website des Anbieters.";
        outdated:
            en "The shop has been restored on another server, which is now using the bucket, or this server was started from a snapshot from before a restore. If two shops are running, shut one down immediately, or both may sell the same copies. See “An old machine returns” in docs/server/restore.md.",
            de "Der Shop wurde auf einem anderen Server wiederhergestellt, der jetzt den Bucket nutzt, oder dieser Server wurde von einem Snapshot aus der Zeit vor einer Wiederherstellung gestartet. Laufen zwei Shops, schalten Sie sofort einen ab, sonst verkaufen womöglich beide dieselben Exemplare. Siehe „An old machine returns“ in docs/server/restore.md.";
        lost_changes:
            en "The off-site copy has changes that the shop has lost, for example because the server was started from an old snapshot. Order and invoice numbers may be issued again, and nothing is being copied now. The command “bookend status” explains the choices.",
            de "Die externe Sicherung enthält Änderungen, die der Shop verloren hat, etwa weil der Server von einem alten Snapshot gestartet wurde. Bestell- und Rechnungsnummern können erneut vergeben werden. Zurzeit wird nichts gesichert. Der Befehl „bookend status“ erklärt, welche Möglichkeiten es gibt.";
        local_failure:
            en "The shop couldn’t prepare the copy on its own server. Pass this message on to the person who runs your server.",
            de "Der Shop konnte die Kopie auf dem eigenen Server nicht erstellen. Geben Sie diese Meldung an Ihre Serverbetreuung weiter.";

        alarm: en "Off-site copy out of date", de "Externe Sicherung nicht aktuell";
        old_data:
            en "The shop is running on old data, so orders may be missing. Tell the person who runs your server straight away.",
            de "Der Shop arbeitet mit veralteten Daten, daher können Bestellungen fehlen. Informieren Sie sofort Ihre Serverbetreuung.";
        behind_since(when):
            en "Changes made since {when} aren’t in the off-site copy. If you lost the server, you would lose them too.",
            de "Änderungen seit dem {when} fehlen in der externen Sicherung. Bei einem Verlust des Servers wären auch sie verloren.";
        behind:
            en "The latest changes aren’t in the off-site copy. If you lost the server, you would lose them too.",
            de "Die neuesten Änderungen fehlen in der externen Sicherung. Bei einem Verlust des Servers wären auch sie verloren.";
        slow:
            en "No error has been reported, so a large upload may still be running. You can follow its progress on the Backups page.",
            de "Es wurde kein Fehler gemeldet, vielleicht läuft noch ein großer Upload. Den Fortschritt sehen Sie auf der Seite „Datensicherung“.";
    }
}
