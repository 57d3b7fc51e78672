// Server messages about promotion plans.
export const plans: Record<string, string> = {
  'A plan can have at most {} rows and {} MiB': 'Ein Plan darf höchstens {1} Zeilen und {2} MiB haben',
  'A plan can change at most {} promotions, and this one changes {}: split it':
    'Ein Plan darf höchstens {1} Aktionen ändern, dieser ändert {2}: Teilen Sie ihn auf',
  'This batch has changes {} to {} of {}': 'Dieser Teil enthält die Änderungen {1} bis {2} von {3}',
  'The change was interrupted after {} of {} promotions ({}). Repeat it for the rest':
    'Die Änderung wurde nach {1} von {2} Aktionen unterbrochen ({3}). Wiederholen Sie sie für die übrigen',
  'The plan is too large: split it, or use collections instead of long lists of products':
    'Der Plan ist zu groß: Teilen Sie ihn auf, oder verwenden Sie Kollektionen statt langer Produktlisten',
  'The price of 0 in line {} may mean free or not reduced: select which in the mapping':
    'Der Preis von 0 in Zeile {1} kann kostenlos oder nicht reduziert bedeuten: Wählen Sie das in der Zuordnung',
  'The order of day and month is unclear: select it in the mapping':
    'Die Reihenfolge von Tag und Monat ist unklar: Wählen Sie sie in der Zuordnung',
  'The column {} is unknown: map it to a field, or to ignore':
    'Die Spalte {1} ist unbekannt: Ordnen Sie sie einem Feld zu, oder ignorieren Sie sie',
  'The file has no column id, which identifies each promotion':
    'Der Datei fehlt die Spalte id, die jede Aktion kennzeichnet',
  'Other plans are being checked. Try again in a few seconds':
    'Andere Pläne werden gerade geprüft. Versuchen Sie es in einigen Sekunden erneut',
  'The promotion {} cannot be saved': 'Die Aktion {1} kann nicht gespeichert werden',
  'Nothing was changed. Invalid rows: {}. Line {}: {}':
    'Es wurde nichts geändert. Ungültige Zeilen: {1}. Zeile {2}: {3}',
  'The plan starts promotions or makes them more generous, which needs approval':
    'Der Plan startet Aktionen oder macht sie großzügiger und erfordert daher eine Freigabe',
  'The promotions have changed since the preview. Nothing was applied; preview the plan again':
    'Die Aktionen wurden seit der Vorschau geändert. Es wurde nichts übernommen; prüfen Sie den Plan erneut',
  'The same plan is being saved by another request; try again':
    'Derselbe Plan wird gerade von einer anderen Anfrage gespeichert; versuchen Sie es erneut',
  'The plan is already in effect: undo it instead': 'Der Plan gilt bereits: Machen Sie ihn stattdessen rückgängig',
  'The job changed nothing, so there is nothing to undo':
    'Der Auftrag hat nichts geändert, daher gibt es nichts rückgängig zu machen',
  'The memory is too full for new promotions. {}': 'Der Speicher ist zu voll für neue Aktionen. {1}',
  '{} cannot change promotions': '{1} darf keine Aktionen ändern',
  'Rows that make their products free: {}': 'Zeilen, die ihre Produkte kostenlos machen: {1}',
  'Rows that reduce a price by 90 percent or more: {}': 'Zeilen, die einen Preis um mindestens 90 Prozent senken: {1}',
  'Rows that reduce a price further than when approval was requested: {}':
    'Zeilen, die einen Preis stärker senken als zum Zeitpunkt der Anfrage: {1}',
  'The prices are from the time of the request, and could not be checked again':
    'Die Preise stammen vom Zeitpunkt der Anfrage und konnten nicht erneut geprüft werden',
  'Products whose variants are separate products: {}. List the variants to reduce their prices':
    'Produkte, deren Varianten eigene Produkte sind: {1}. Führen Sie die Varianten auf, um deren Preise zu senken',
  'Earlier prices that this list ends or shortens: {}': 'Frühere Preise, die diese Liste beendet oder verkürzt: {1}',
  'Earlier prices that apply again when rows of this list have ended: {}. End them if they are wrong':
    'Frühere Preise, die nach dem Ende von Zeilen dieser Liste wieder gelten: {1}. Beenden Sie sie, wenn sie falsch sind',
  'Earlier prices that apply once a budget of this list is spent, or if its conditions are not met: {}. End them if they are wrong':
    'Frühere Preise, die gelten, sobald ein Budget dieser Liste aufgebraucht ist oder ihre Bedingungen nicht erfüllt sind: {1}. Beenden Sie sie, wenn sie falsch sind',
  'Earlier prices that apply again: {}': 'Frühere Preise, die wieder gelten: {1}',
  'A newer price list has the same price': 'Eine neuere Preisliste enthält denselben Preis',
  'Rows that reopen an ended promotion: {}': 'Zeilen, die eine beendete Aktion wieder starten: {1}',
  'Rows that resume a paused promotion: {}': 'Zeilen, die eine pausierte Aktion fortsetzen: {1}',
  'Prices were checked for only {} products, so others may be reduced further':
    'Die Preise wurden nur für {1} Produkte geprüft, andere können stärker reduziert sein',
  'Rows with less than one percent off: {}. Write 20 for twenty percent, not 0.2':
    'Zeilen mit weniger als einem Prozent Rabatt: {1}. Schreiben Sie 20 für zwanzig Prozent, nicht 0,2',
  'Rows that will not run, because they have ended or are paused: {}':
    'Zeilen, die nicht laufen werden, weil sie beendet oder pausiert sind: {1}',
  'Rows with a percentage and a budget: {}. They do not apply in other currencies':
    'Zeilen mit Prozentsatz und Budget: {1}. Sie gelten nicht in anderen Währungen',
  'Rows with a new priority: {}. It orders lists only; checkout selects the largest saving':
    'Zeilen mit neuer Priorität: {1}. Sie ordnet nur Listen; an der Kasse gilt die größte Ersparnis',
  'Overlaps were checked for only {} products, so rows that never win are not listed':
    'Überschneidungen wurden nur für {1} Produkte geprüft, daher fehlen die Zeilen, die nie zum Zug kommen',
  'All terms are listed for only the first {} changes. Split the plan to review the others':
    'Alle Konditionen werden nur für die ersten {1} Änderungen aufgeführt. Teilen Sie den Plan auf, um die übrigen zu prüfen',
  'the total in the last row was skipped': 'Die Summe in der letzten Zeile wurde übersprungen',
  'Rows whose tier is disabled or has narrower dates: {}. Edit the tier in the console':
    'Zeilen, deren Stufe deaktiviert ist oder kürzer gilt: {1}. Bearbeiten Sie die Stufe in der Konsole',
  'is required to reopen this promotion; an empty cell starts it now':
    'ist nötig, um diese Aktion wieder zu öffnen; eine leere Zelle startet sie sofort',
  'is neither yes nor no': 'ist weder ja noch nein',
  'is not a whole number of at least 1': 'ist keine ganze Zahl ab 1',
  'is not a percentage from 0.01 to 100': 'ist kein Prozentsatz von 0,01 bis 100',
  'is not a date: leave the cell empty for none': 'ist kein Datum: Lassen Sie die Zelle leer, wenn keines gilt',
  'is before 1970': 'liegt vor 1970',
  'is longer than {} bytes': 'ist länger als {1} Bytes',
  'is none of {}': 'ist keiner der Werte {1}',
  'is already in line {}': 'steht bereits in Zeile {1}',
  'is custom, which a file cannot set: use the console or the API':
    'ist custom, was eine Datei nicht festlegen kann: Verwenden Sie die Konsole oder die API',
  'is custom in this promotion, so a file cannot change its discount: use the console or the API':
    'ist bei dieser Aktion custom, daher kann eine Datei ihren Rabatt nicht ändern: Verwenden Sie die Konsole oder die API',
  'is {}, which a file cannot create: skip the row, or clear the cell to create the promotion without them':
    'ist {1}, was eine Datei nicht anlegen kann: Überspringen Sie die Zeile, oder leeren Sie die Zelle, um die Aktion ohne diese Konditionen anzulegen',
  'is required without collections: write * for all products':
    'ist ohne Kollektionen erforderlich: Schreiben Sie * für alle Produkte',
  'refers to a deleted campaign': 'verweist auf eine gelöschte Kampagne',
  'refers to a campaign that is not an automatic promotion':
    'verweist auf eine Kampagne, die keine automatische Aktion ist',
  'has {}, which does not exist': 'enthält {1}, was nicht existiert',
  'has {}, which does not exist: separate several with |':
    'enthält {1}, was nicht existiert: Trennen Sie mehrere mit |',
  'must be at least 2 for this type': 'muss bei diesem Typ mindestens 2 sein',
  'must be empty for unit_price: use bundle_price for the price of several units':
    'muss bei unit_price leer sein: Verwenden Sie bundle_price für den Preis mehrerer Stück',
  'must be the number of free units, and less than the quantity':
    'muss die Zahl der Gratisartikel und kleiner als die Menge sein',
  'must be more than 0': 'muss größer als 0 sein',
  'must be more than 0, or empty for none': 'muss größer als 0 oder leer sein',
  'must be sku, product or empty': 'muss sku, product oder leer sein',
  'must be yes for a promotion with stores': 'muss bei einer Aktion mit Filialen ja sein',
}
