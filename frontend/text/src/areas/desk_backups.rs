//! The desk's page about backups. A hint in two parts has a setting or an option between them.

use crate::macros::texts;

texts! {
    desk_backups: DeskBackupTexts {
        title: en "Backups", de "Datensicherung";
        daily_files: en "Backup files on this server", de "Sicherungsdateien auf diesem Server";
        about:
            en "One file brings back your books, orders, customers, invoices and settings after a disk or a machine is lost.",
            de "Eine Datei bringt Bücher, Bestellungen, Kunden, Rechnungen und Einstellungen zurück, wenn eine Festplatte oder ein Rechner verloren geht.";
        last: en "Last backup", de "Letzte Sicherung";
        none_yet: en "None yet", de "Noch keine";
        last_elsewhere:
            en "It is not among the files below: it is in another place, or its disk is not connected.",
            de "Sie fehlt unten bei den Dateien: Sie liegt an einem anderen Ort, oder ihre Platte ist nicht angeschlossen.";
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
        no_schedule: en "None. The shop makes no backups by itself.", de "Keiner. Der Laden sichert sich nicht von selbst.";
        schedule_hint:
            en ["For a daily backup, put the line ", " into the file env.cfg on the shop’s machine."],
            de ["Für eine tägliche Sicherung tragen Sie die Zeile ", " in die Datei env.cfg auf dem Rechner des Ladens ein."];
        next: en "Next backup", de "Nächste Sicherung";
        next_attempt: en "Next attempt", de "Nächster Versuch";
        shortly: en "In a moment", de "In Kürze";

        copy: en "Copy elsewhere", de "Kopie außer Haus";
        after_each: en "After each backup", de "Nach jeder Sicherung";
        last_copy(when): en "Last sent on {when}.", de "Zuletzt gesendet am {when}.";
        never_copied: en "None has been sent yet.", de "Bisher wurde keine gesendet.";

        encryption: en "File encryption", de "Verschlüsselung der Dateien";
        encrypts: en "On", de "Ein";
        key_hint:
            en "Keep the secret key away from the shop’s machine. Without it, nobody can restore these backups.",
            de "Bewahren Sie den geheimen Schlüssel an einem anderen Ort auf. Ohne ihn kann niemand diese Sicherungen wiederherstellen.";
        no_encryption: en "Off", de "Aus";
        encryption_hint:
            en ["With a public key as ", " in env.cfg, new backups are encrypted."],
            de ["Mit einem öffentlichen Schlüssel als ", " in env.cfg werden neue Sicherungen verschlüsselt."];

        stays_open: en "The shop stays open meanwhile.", de "Der Laden bleibt dabei geöffnet.";
        back_up_now: en "Back up now", de "Jetzt sichern";
        running(percent):
            en "Backing up: {percent}%. You can leave this page.",
            de "Sicherung läuft: {percent}\u{a0}%. Sie können diese Seite verlassen.";
        sending:
            en "Sending the copy elsewhere. You can leave this page.",
            de "Die Kopie wird außer Haus gesendet. Sie können diese Seite verlassen.";
        ready(when): en "The backup of {when} is ready.", de "Die Sicherung vom {when} ist fertig.";

        file_failed(when): en "The backup failed on {when}.", de "Die Sicherung ist am {when} fehlgeschlagen.";
        file_advice:
            en "Pass this message on to whoever runs the machine. Once the cause is removed, press “Back up now”.",
            de "Geben Sie diese Meldung an die Person weiter, die den Rechner betreut. Ist die Ursache behoben, drücken Sie „Jetzt sichern“.";
        copy_failed(when):
            en "The copy elsewhere failed on {when}.",
            de "Die Kopie außer Haus ist am {when} fehlgeschlagen.";
        copy_advice:
            en "The backup is only on the shop’s machine. Download it below, and pass this message on to whoever runs the machine.",
            de "Die Sicherung liegt nur auf dem Rechner des Ladens. Laden Sie sie unten herunter, und geben Sie diese Meldung an die Person weiter, die den Rechner betreut.";
        overdue: en "A backup is overdue.", de "Eine Sicherung ist überfällig.";
        overdue_advice:
            en "If none is running, press “Back up now”. If it makes no progress, tell whoever runs the machine.",
            de "Falls keine läuft, drücken Sie „Jetzt sichern“. Kommt sie nicht voran, verständigen Sie die Person, die den Rechner betreut.";

        files: en "Files", de "Dateien";
        kept(files):
            en {
                One: "Each backup replaces the one before. The record of changes shows who downloaded it.",
                Other: "The newest {files} are kept. The record of changes shows who downloaded one."
            },
            de {
                One: "Jede Sicherung ersetzt die vorige. Unter „Änderungen“ steht, wer sie heruntergeladen hat.",
                Other: "Die neuesten {files} bleiben erhalten. Unter „Änderungen“ steht, wer eine heruntergeladen hat."
            };
        secrets_warning:
            en [
                "An unencrypted file holds the whole shop with its secrets.",
                "Whoever has it can read your customers’ data, use your keys for e-mail and payment, and sign in as an administrator. Keep it locked away, and never send it by e-mail."
            ],
            de [
                "Eine unverschlüsselte Datei enthält den ganzen Laden samt seinen Geheimnissen.",
                "Wer sie hat, kann Ihre Kundendaten lesen, Ihre Zugänge für E-Mail und Zahlung nutzen und sich als Administrator anmelden. Halten Sie sie unter Verschluss, und versenden Sie sie nie per E-Mail."
            ];
        incomplete:
            en "Some backups may be missing here: a machine of the shop does not answer, or its folder can’t be read.",
            de "Hier fehlen vielleicht Sicherungen: Ein Rechner des Ladens antwortet nicht, oder sein Ordner ist nicht lesbar.";
        no_files: en "There is no backup to download.", de "Es gibt keine Sicherung zum Herunterladen.";
        download: en "Download", de "Herunterladen";
        gone:
            en "This backup was replaced by a newer one, or its machine does not answer.",
            de "Diese Sicherung wurde durch eine neuere ersetzt, oder ihr Rechner antwortet nicht.";

        restore: en "Restoring", de "Wiederherstellen";
        restore_about:
            en "A recovery file brings back the newest state. A backup file brings back the state of its own time. To try only a file and its key, add --check. For a trial copy that sends nothing, add --rehearsal.",
            de "Die Wiederherstellungsdatei bringt den neuesten Stand zurück, eine Sicherungsdatei den Stand ihres Zeitpunkts. Um nur eine Datei und ihren Schlüssel zu prüfen, ergänzen Sie --check. Für einen Probelauf, der nichts versendet, ergänzen Sie --rehearsal.";
        restore_folder:
            en "Put your recovery file or a backup file into an empty folder, on a machine that has Bookend.",
            de "Legen Sie Ihre Wiederherstellungsdatei oder eine Sicherungsdatei in einen leeren Ordner, auf einem Rechner mit Bookend.";
        restore_commands: en "Run these commands in that folder:", de "Führen Sie in diesem Ordner diese Befehle aus:";
        file_placeholder: en "FILE", de "DATEI";
        restore_manual:
            en ["For a backup file whose name ends in .age, add ", " with your secret key. The manual has the details in docs/backups.md."],
            de ["Bei einer Sicherungsdatei mit der Endung .age ergänzen Sie ", " mit Ihrem geheimen Schlüssel. Einzelheiten stehen im Handbuch unter docs/backups.md."];

        confirm_hint:
            en "This step is done when the off-site copy runs, or you download a backup. If you back up in another way, confirm it here.",
            de "Dieser Schritt ist erledigt, sobald die externe Sicherung läuft oder Sie eine Sicherung herunterladen. Sichern Sie auf andere Weise, bestätigen Sie es hier.";
        confirm: en "Backups are arranged", de "Die Sicherung ist geregelt";
        confirmed: en "The checklist counts backups as arranged.", de "Die Sicherung gilt als geregelt.";
        undo: en "Take that back", de "Zurücknehmen";

        misdated: en "Wrong date", de "Falsches Datum";
        lacks_replicas: en "Incomplete", de "Unvollständig";
        last_lacks(names):
            en "The last backup is incomplete: {names} could not be read, so the latest changes may be missing. Make another once the whole shop runs.",
            de "Die letzte Sicherung ist unvollständig (nicht lesbar: {names}), die neuesten Änderungen können fehlen. Sichern Sie erneut, sobald der ganze Shop läuft.";
        old_copy(day):
            en "Your newest backup away from the shop’s disk is from {day}, as far as the shop knows. If that disk fails, everything since may be lost. Download a new one.",
            de "Ihre neueste Sicherung außerhalb der Festplatte des Shops ist, soweit bekannt, vom {day}. Fällt die Platte aus, kann alles seither verloren sein. Laden Sie eine neue herunter.";
    }
}
