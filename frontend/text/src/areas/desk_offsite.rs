//! The desk's texts about the off-site copy, and its alarm. A hint in two parts has a command or a setting between them.

use crate::macros::texts;

texts! {
    desk_offsite: DeskOffsiteTexts {
        title: en "Off-site copy", de "Externe Sicherung";
        about:
            en "The shop sends every change to online storage within a minute, encrypted. If the server is lost, your orders are not.",
            de "Der Shop sendet jede Änderung binnen einer Minute verschlüsselt an einen Online-Speicher. Geht der Server verloren, bleiben Ihre Bestellungen erhalten.";
        none:
            en "The off-site copy is switched off. Backup files that are only on this server would be lost with it.",
            de "Die externe Sicherung ist ausgeschaltet. Sicherungsdateien, die nur auf diesem Server liegen, gingen mit ihm verloren.";
        set_up: en "Set up the off-site copy", de "Externe Sicherung einrichten";
        change: en "Change or stop", de "Ändern oder beenden";
        stored(when):
            en "Everything up to {when} is stored off this server.",
            de "Alles bis {when} ist außerhalb dieses Servers gesichert.";
        lacks_replicas:
            en "A machine of the shop does not answer. Changes that only this machine has are not in the copy.",
            de "Ein Rechner des Shops antwortet nicht. Änderungen, die nur dieser Rechner hat, fehlen in der Sicherung.";
        unknown:
            en "The settings can’t be read at the moment, so the state of the off-site copy is not known.",
            de "Die Einstellungen sind gerade nicht lesbar, daher ist der Stand der externen Sicherung unbekannt.";
        sending_base(percent):
            en "The full copy is being sent: {percent}%. You can leave this page.",
            de "Die vollständige Kopie wird gesendet: {percent}\u{a0}%. Sie können diese Seite verlassen.";
        starting: en "Copying is about to start.", de "Die Sicherung beginnt in Kürze.";
        refresh: en "Refresh", de "Aktualisieren";
        failing:
            en "The latest changes have not been copied. The shop tries again by itself.",
            de "Die neuesten Änderungen sind nicht gesichert. Der Shop versucht es von selbst erneut.";
        upkeep_failing:
            en "The off-site copy is up to date, but the shop could not send the daily full copy or delete the old ones.",
            de "Die externe Sicherung ist aktuell, aber der Shop konnte die tägliche vollständige Kopie nicht senden oder die alten nicht löschen.";
        recovery_file: en "Recovery file", de "Wiederherstellungsdatei";
        current_code(code):
            en "The current file has the code {code}. If you have lost that file, set up the off-site copy again.",
            de "Die gültige Datei hat den Code {code}. Haben Sie diese Datei verloren, richten Sie die externe Sicherung neu ein.";
        in_env_cfg:
            en "The bucket is set in the file env.cfg on the shop’s server.",
            de "Der Bucket ist in der Datei env.cfg auf dem Server des Shops eingetragen.";
        lacks_key:
            en ["The file env.cfg names a bucket, but nothing is sent yet. To start, run ", " on the shop’s server."],
            de ["Die Datei env.cfg nennt einen Bucket, aber noch wird nichts gesendet. Führen Sie dazu ", " auf dem Server des Shops aus."];
        only_in_env_cfg:
            en "This shop’s backups are encrypted with your server operator’s key. Ask the operator to set up the off-site copy in the file env.cfg.",
            de "Die Sicherungen dieses Shops sind mit dem Schlüssel der Person verschlüsselt, die den Server betreut. Bitten Sie sie, die externe Sicherung in der Datei env.cfg einzurichten.";
        in_rehearsal:
            en "This is a rehearsal, so nothing is sent to the bucket.",
            de "Dies ist ein Probelauf, daher wird nichts an den Bucket gesendet.";

        step_one: en "Step 1 of 2: your storage", de "Schritt 1 von 2: Ihr Speicher";
        step_one_about:
            en "Create a private bucket with any provider of S3-compatible storage, and an access key that may list, read, write and delete its files.",
            de "Legen Sie bei einem Anbieter von S3-kompatiblem Speicher einen privaten Bucket an, dazu einen Zugangsschlüssel, der dessen Dateien auflisten, lesen, schreiben und löschen darf.";
        replaces:
            en "The present copying goes on until you finish step 2. You will get a new recovery file.",
            de "Die bisherige Sicherung läuft weiter, bis Sie Schritt 2 abschließen. Sie erhalten eine neue Wiederherstellungsdatei.";
        endpoint: en "Endpoint", de "Endpunkt";
        endpoint_hint:
            en "Your provider shows it beside the bucket, for example https://s3.eu-west-2.amazonaws.com.",
            de "Ihr Anbieter zeigt ihn beim Bucket an, zum Beispiel https://s3.eu-central-1.amazonaws.com.";
        bucket: en "Bucket", de "Bucket";
        region: en "Region (optional)", de "Region (optional)";
        region_hint: en "Leave it empty unless the test asks for it.", de "Nur ausfüllen, wenn der Test danach fragt.";
        key_id: en "Access key ID", de "ID des Zugangsschlüssels";
        secret: en "Secret access key", de "Geheimer Zugangsschlüssel";
        secret_kept: en "Leave it empty to keep the one you entered.", de "Leer lassen, um den eingegebenen zu behalten.";
        test: en "Test", de "Testen";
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
            en "Enter this as your storage provider shows it. If you have a recovery file, it is in there too.",
            de "Geben Sie diesen Wert so ein, wie Ihr Speicheranbieter ihn anzeigt. Er steht auch in Ihrer Wiederherstellungsdatei, falls Sie eine haben.";
        test_failed: en "The test has failed. Nothing was saved.", de "Der Test ist fehlgeschlagen. Es wurde nichts gespeichert.";

        step_two: en "Step 2 of 2: your recovery file", de "Schritt 2 von 2: Ihre Wiederherstellungsdatei";
        test_passed(bucket): en "The bucket {bucket} works.", de "Der Bucket {bucket} funktioniert.";
        step_two_about:
            en "This file is the only way to read the off-site copy. The shop does not keep it, and can’t give it to you again.",
            de "Nur mit dieser Datei lässt sich die externe Sicherung lesen. Der Shop bewahrt sie nicht auf und kann sie Ihnen später nicht noch einmal geben.";
        download: en "Download the recovery file", de "Wiederherstellungsdatei herunterladen";
        keep_it:
            en "Keep it in a password manager and in a second safe place. The file gives access to the whole shop, including your customers’ data.",
            de "Bewahren Sie sie in einem Passwortmanager und an einem zweiten sicheren Ort auf. Wer sie hat, kann den ganzen Shop samt Kundendaten lesen.";
        keep_old_file:
            en "Keep your earlier recovery file too. Only that one opens what has been copied so far.",
            de "Behalten Sie auch Ihre bisherige Wiederherstellungsdatei. Nur sie öffnet, was bisher gesichert wurde.";
        cancel: en "Cancel", de "Abbrechen";
        code: en "Code in the file", de "Code in der Datei";
        code_hint:
            en "Open the file, and enter the six digits from its second line.",
            de "Öffnen Sie die Datei, und geben Sie die sechs Ziffern aus ihrer zweiten Zeile ein.";
        wrong_code:
            en "This code is not the one in the file. Check the digits. If they are right, your file is from another attempt: download it again above.",
            de "Dieser Code steht nicht in der Datei. Prüfen Sie die Ziffern. Stimmen sie, stammt Ihre Datei aus einem anderen Versuch: Laden Sie sie oben erneut herunter.";
        start: en "I have saved the file: start copying", de "Datei ist gespeichert: Sicherung starten";
        start_again:
            en "This page can no longer be used. Please enter the details again.",
            de "Diese Seite gilt nicht mehr. Bitte geben Sie die Angaben erneut ein.";

        stop_title: en "Stop the off-site copy", de "Externe Sicherung beenden";
        stop_about:
            en "The files in the bucket stay there until you delete them, and your recovery file still opens them.",
            de "Die Dateien im Bucket bleiben erhalten, bis Sie sie löschen, und Ihre Wiederherstellungsdatei öffnet sie weiterhin.";
        stop_sure:
            en "I understand that new orders will no longer be copied",
            de "Mir ist klar, dass neue Bestellungen nicht mehr gesichert werden";
        stop: en "Stop copying", de "Sicherung beenden";
        stop_unconfirmed:
            en "Copying goes on. To stop it, tick the box first.",
            de "Die Sicherung läuft weiter. Um sie zu beenden, setzen Sie zuerst das Häkchen.";

        unreachable:
            en "The storage service does not answer. Check the endpoint, and whether the provider reports an outage.",
            de "Der Speicherdienst antwortet nicht. Prüfen Sie den Endpunkt und ob der Anbieter eine Störung meldet.";
        wrong_key:
            en "The storage service does not accept the access key. Copy its ID and its secret again, or create a new key.",
            de "Der Speicherdienst akzeptiert den Zugangsschlüssel nicht. Kopieren Sie ID und geheimen Schlüssel erneut, oder erstellen Sie einen neuen.";
        forbidden:
            en "The access key is not allowed to use this bucket. Check the bucket’s name, and let the key list, read, write and delete its files.",
            de "Der Zugangsschlüssel darf diesen Bucket nicht nutzen. Prüfen Sie den Namen des Buckets, und erlauben Sie dem Schlüssel, dessen Dateien aufzulisten, zu lesen, zu schreiben und zu löschen.";
        no_bucket:
            en "The storage service has no bucket with this name. Check the name, or create the bucket there.",
            de "Der Speicherdienst hat keinen Bucket mit diesem Namen. Prüfen Sie den Namen, oder legen Sie den Bucket dort an.";
        wrong_region:
            en "The bucket is in another region. Enter the region and the endpoint that your provider shows for it.",
            de "Der Bucket liegt in einer anderen Region. Geben Sie die Region und den Endpunkt ein, die Ihr Anbieter dafür anzeigt.";
        clock:
            en "The clock of the shop’s server is wrong, so the storage service refuses it. Ask your server operator to set the clock.",
            de "Die Uhr des Shop-Servers geht falsch, daher lehnt der Speicherdienst ab. Lassen Sie die Uhr von der Person stellen, die den Server betreut.";
        no_room:
            en "The bucket is full. Raise its limit with your provider.",
            de "Der Bucket ist voll. Erhöhen Sie sein Limit bei Ihrem Anbieter.";
        unexpected:
            en "The endpoint does not answer like S3 storage. Check that it is the address of the S3 service, and not that of the provider’s website.",
            de "Der Endpunkt antwortet nicht wie ein S3-Speicher. Prüfen Sie, ob es die Adresse des S3-Dienstes ist und nicht die der Website des Anbieters.";
        outdated:
            en "The shop has been restored on another server, which uses the bucket now. Close one of the two at once, or both may sell the same copies. See “An old machine returns” in docs/backups.md.",
            de "Der Shop wurde auf einem anderen Server wiederhergestellt, der jetzt den Bucket nutzt. Schließen Sie sofort einen der beiden, sonst verkaufen womöglich beide dieselben Exemplare. Siehe „An old machine returns“ in docs/backups.md.";
        local_failure:
            en "The shop could not prepare the copy on its own server. Pass this message on to your server operator.",
            de "Der Shop konnte die Kopie auf dem eigenen Server nicht erstellen. Geben Sie diese Meldung an die Person weiter, die den Server betreut.";

        alarm: en "Off-site copy is behind", de "Externe Sicherung im Rückstand";
        behind_since(when):
            en "Changes after {when} are not in the off-site copy. They would be lost with the server.",
            de "Änderungen nach {when} fehlen in der externen Sicherung. Sie gingen mit dem Server verloren.";
        behind:
            en "The latest changes are not in the off-site copy. They would be lost with the server.",
            de "Die neuesten Änderungen fehlen in der externen Sicherung. Sie gingen mit dem Server verloren.";
        slow:
            en "No error is known, so a large upload may still be running. The page of backups shows its progress.",
            de "Es ist kein Fehler bekannt, vielleicht läuft noch ein großer Upload. Die Seite der Datensicherung zeigt den Fortschritt.";
    }
}
