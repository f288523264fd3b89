//! The desk's page about backups. A hint in two parts has a setting or an option between them.

use crate::macros::texts;

texts! {
    desk_backups: DeskBackupTexts {
        title: en "Backups", de "Datensicherung";
        daily_files: en "Backup files on this server", de "Sicherungsdateien auf diesem Server";
        about:
            en "Download a backup and keep it somewhere safe. You can restore your books, orders, customers, invoices and settings from that one file.",
            de "Laden Sie eine Sicherung herunter und bewahren Sie sie an einem sicheren Ort auf. Aus dieser einen Datei lassen sich Bücher, Bestellungen, Kunden, Rechnungen und Einstellungen wiederherstellen.";
        last: en "Last backup", de "Letzte Sicherung";
        none_yet: en "None yet", de "Noch keine";
        last_elsewhere:
            en "This backup isn’t listed below. It’s stored somewhere else, or on a disk that isn’t connected.",
            de "Diese Sicherung ist unten nicht aufgeführt. Sie liegt an einem anderen Ort oder auf einer Festplatte, die nicht angeschlossen ist.";
        encrypted: en "Encrypted", de "Verschlüsselt";
        unencrypted: en "Not encrypted", de "Unverschlüsselt";

        schedule: en "Schedule", de "Zeitplan";
        every_days(days): en { One: "Every day", Other: "Every {days} days" }, de { One: "Täglich", Other: "Alle {days} Tage" };
        every_hours(hours):
            en { One: "Every hour", Other: "Every {hours} hours" },
            de { One: "Stündlich", Other: "Alle {hours} Stunden" };
        every_minutes(minutes):
            en { One: "Every minute", Other: "Every {minutes} minutes" },
            de { One: "Jede Minute", Other: "Alle {minutes} Minuten" };
        every_seconds(seconds):
            en { One: "Every second", Other: "Every {seconds} seconds" },
            de { One: "Jede Sekunde", Other: "Alle {seconds} Sekunden" };
        no_schedule:
            en "None. The shop isn’t backed up automatically.",
            de "Keiner. Der Shop wird nicht automatisch gesichert.";
        schedule_hint:
            en {
                before: "For the person who runs your server: to back up daily, remove the line ",
                after: " from the env.cfg file.",
            },
            de {
                before: "Für Ihre Serverbetreuung: Um täglich zu sichern, entfernen Sie die Zeile ",
                after: " aus der Datei env.cfg.",
            };
        next: en "Next backup", de "Nächste Sicherung";
        next_attempt: en "Next attempt", de "Nächster Versuch";
        shortly: en "In a moment", de "In Kürze";

        copy: en "Copy to another location", de "Kopie an einen anderen Ort";
        after_each: en "After each backup", de "Nach jeder Sicherung";
        last_copy(when): en "Last sent on {when}.", de "Zuletzt gesendet am {when}.";
        never_copied: en "No copy has been sent yet.", de "Bisher wurde keine gesendet.";

        encryption: en "File encryption", de "Verschlüsselung der Dateien";
        encrypts: en "On", de "Ein";
        key_hint:
            en "Keep the secret key somewhere other than the shop’s server. These backups can’t be restored without it.",
            de "Bewahren Sie den geheimen Schlüssel nicht auf dem Server des Shops auf. Ohne ihn lassen sich diese Sicherungen nicht wiederherstellen.";
        no_encryption: en "Off", de "Aus";
        needs_key:
            en "You need a key before you can download a backup. It takes a minute.",
            de "Um Sicherungen herunterzuladen, brauchen Sie einen Schlüssel. Das dauert eine Minute.";
        copy_needs_key:
            en "Your backups aren’t being copied to the other location, because they aren’t encrypted yet. Create a backup key, and copying starts again.",
            de "Ihre Sicherungen werden nicht an den anderen Ort kopiert, weil sie noch nicht verschlüsselt sind. Erstellen Sie einen Sicherungsschlüssel, dann geht das Kopieren weiter.";
        unmoved_key(file):
            en "Your recovery file is still on the server. If the server is lost, no backup can be restored without it. Ask the person who runs your server to move {file} to a safe place.",
            de "Ihre Wiederherstellungsdatei liegt noch auf dem Server. Geht der Server verloren, lässt sich ohne sie keine Sicherung wiederherstellen. Bitten Sie Ihre Serverbetreuung, {file} an einen sicheren Ort zu verschieben.";
        create_key: en "Create a backup key", de "Sicherungsschlüssel erstellen";
        new_key: en "Create a new key", de "Neuen Schlüssel erstellen";
        current_key(code):
            en "To restore a new backup, you need the key file with the code {code}.",
            de "Um eine neue Sicherung wiederherzustellen, brauchen Sie die Schlüsseldatei mit dem Code {code}.";
        recovery_key:
            en "To restore a new backup, you need the recovery file of your off-site copy.",
            de "Um eine neue Sicherung wiederherzustellen, brauchen Sie die Wiederherstellungsdatei Ihrer externen Sicherung.";

        key: en "Backup key", de "Sicherungsschlüssel";
        save_key: en "Save your key", de "Schlüssel speichern";
        key_about:
            en "A backup contains your customers’ data and the shop’s passwords, so it only leaves the server encrypted. You’ll need this key to restore it.",
            de "Eine Sicherung enthält Ihre Kundendaten und die Zugangsdaten des Shops. Deshalb verlässt sie den Server nur verschlüsselt. Zum Wiederherstellen brauchen Sie diesen Schlüssel.";
        download_key: en "Download the key file", de "Schlüsseldatei herunterladen";
        keep_key:
            en "Keep it in a password manager and in one other safe place. The shop doesn’t keep a copy.",
            de "Bewahren Sie die Datei in einem Passwortmanager und an einem zweiten sicheren Ort auf. Der Shop behält keine Kopie.";
        keep_old_key:
            en "Keep your old file too, for the backups made so far.",
            de "Behalten Sie auch Ihre alte Datei, für die bisherigen Sicherungen.";
        use_key: en "I’ve saved the file – back up now", de "Datei ist gespeichert: jetzt sichern";

        stays_open: en "The shop stays open during a backup.", de "Der Shop bleibt während der Sicherung geöffnet.";
        back_up_now: en "Back up now", de "Jetzt sichern";
        running(percent):
            en "Backing up: {percent}%. You can leave this page.",
            de "Sicherung läuft: {percent}\u{a0}%. Sie können diese Seite verlassen.";
        sending:
            en "Copying the backup to the other location. You can leave this page.",
            de "Die Sicherung wird an den anderen Ort kopiert. Sie können diese Seite verlassen.";
        ready(when): en "The backup from {when} is ready.", de "Die Sicherung vom {when} ist fertig.";

        file_failed(when): en "The backup failed on {when}.", de "Die Sicherung ist am {when} fehlgeschlagen.";
        file_advice:
            en "Pass this message on to the person who runs your server. When the problem has been fixed, press “Back up now”.",
            de "Geben Sie diese Meldung an Ihre Serverbetreuung weiter. Sobald die Ursache behoben ist, wählen Sie „Jetzt sichern“.";
        copy_failed(when):
            en "Copying the backup to another location failed on {when}.",
            de "Das Kopieren der Sicherung an einen anderen Ort ist am {when} fehlgeschlagen.";
        copy_advice:
            en "The backup is only on the shop’s server. Download it below, and pass this message on to the person who runs your server.",
            de "Die Sicherung liegt nur auf dem Server des Shops. Laden Sie sie unten herunter, und geben Sie diese Meldung an Ihre Serverbetreuung weiter.";
        overdue: en "A backup is overdue.", de "Eine Sicherung ist überfällig.";
        overdue_advice:
            en "If no backup is running, press “Back up now”. If the backup gets stuck, tell the person who runs your server.",
            de "Falls gerade keine Sicherung läuft, wählen Sie „Jetzt sichern“. Kommt sie nicht voran, verständigen Sie Ihre Serverbetreuung.";

        files: en "Files", de "Dateien";
        kept(files):
            en {
                One: "Each backup replaces the previous one. The change log shows who has downloaded it.",
                Other: "The latest {files} backups are kept. The change log shows who has downloaded them.",
            },
            de {
                One: "Jede Sicherung ersetzt die vorige. Im Änderungsprotokoll steht, wer sie heruntergeladen hat.",
                Other: "Die neuesten {files} Sicherungen bleiben erhalten. Im Änderungsprotokoll steht, wer sie heruntergeladen hat.",
            };
        stays_on_server:
            en "Backups that aren’t encrypted stay on the server.",
            de "Unverschlüsselte Sicherungen bleiben auf dem Server.";
        back_up_again:
            en "New backups are encrypted, so you can download them.",
            de "Neue Sicherungen sind verschlüsselt und lassen sich herunterladen.";
        incomplete:
            en "Some backups may be missing from this list. One of the shop’s servers isn’t responding, or its backup folder can’t be read.",
            de "In dieser Liste fehlen möglicherweise Sicherungen: Ein Server des Shops antwortet nicht, oder sein Sicherungsordner ist nicht lesbar.";
        no_files: en "There are no backups to download.", de "Es gibt keine Sicherung zum Herunterladen.";
        download: en "Download", de "Herunterladen";
        gone:
            en "This backup has been replaced by a newer one, or the server it’s on isn’t responding.",
            de "Diese Sicherung wurde durch eine neuere ersetzt, oder der Server, auf dem sie liegt, antwortet nicht.";

        restore: en "Restoring your shop", de "Shop wiederherstellen";
        restore_about:
            en "For the person who runs your server: the recovery file, which you get when you set up the off-site copy, restores your most recent data. A backup file restores the shop as it was when that backup was made. To check a file and its key without restoring anything, add --check. For a trial copy of the shop that sends nothing out, add --rehearsal.",
            de "Für Ihre Serverbetreuung: Die Wiederherstellungsdatei entsteht beim Einrichten der externen Sicherung. Mit ihr erhalten Sie den neuesten Stand, mit einer Sicherungsdatei den Stand zum Zeitpunkt der Sicherung. Um eine Datei und ihren Schlüssel nur zu prüfen, ergänzen Sie --check. Für einen Probelauf, der nichts versendet, ergänzen Sie --rehearsal.";
        restore_folder:
            en "Put your recovery file or a backup file in an empty folder on a server that has Bookend installed.",
            de "Legen Sie Ihre Wiederherstellungsdatei oder eine Sicherungsdatei in einen leeren Ordner auf einem Server, auf dem Bookend installiert ist.";
        restore_commands: en "Run these commands in that folder:", de "Führen Sie dort diese Befehle aus:";
        file_placeholder: en "FILE", de "DATEI";
        restore_manual:
            en {
                before: "If the backup file’s name ends in .age, add ",
                after: ", where key.txt is your key file or your recovery file. For details, see docs/server/restore.md in the manual.",
            },
            de {
                before: "Bei einer Sicherungsdatei mit der Endung .age ergänzen Sie ",
                after: ", wobei key.txt Ihre Schlüsseldatei oder Ihre Wiederherstellungsdatei ist. Einzelheiten stehen im Handbuch unter docs/server/restore.md.",
            };

        confirm_hint:
            en "This step is ticked off when the off-site copy is running or you download a backup. If you back up some other way, confirm that here.",
            de "Dieser Schritt ist erledigt, sobald die externe Sicherung läuft oder Sie eine Sicherung herunterladen. Sichern Sie auf andere Weise, bestätigen Sie es hier.";
        confirm: en "I have my own backups", de "Ich sichere auf andere Weise";
        confirmed:
            en "Backups are marked as done on the checklist.",
            de "Die Datensicherung ist in der Checkliste als erledigt markiert.";
        undo: en "Undo", de "Rückgängig machen";

        misdated: en "Wrong date", de "Falsches Datum";
        lacks_replicas: en "Incomplete", de "Unvollständig";
        last_lacks(names):
            en "The last backup is incomplete: {names} couldn’t be read, so the latest changes may be missing. Make another backup when the whole shop is running again.",
            de "Die letzte Sicherung ist unvollständig (nicht lesbar: {names}), die neuesten Änderungen können fehlen. Sichern Sie erneut, sobald der ganze Shop wieder läuft.";
        old_copy(day):
            en "As far as the shop can tell, the latest backup you’ve stored anywhere other than its own disk is from {day}. If that disk fails, you could lose everything since then. Download a new backup.",
            de "Ihre neueste Sicherung außerhalb der Festplatte des Shops ist, soweit bekannt, vom {day}. Fällt die Festplatte aus, können alle späteren Daten verloren gehen. Laden Sie eine neue Sicherung herunter.";
    }
}
