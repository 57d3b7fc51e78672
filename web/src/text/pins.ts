export const en = {
  pin: {
    name: 'PIN',
    has: 'Set',
    waits: (until: string) => `Too many incorrect attempts. The PIN is locked until ${until}.`,
    endWait: 'Unlock PIN',
    endWaitSure: 'The PIN will work again immediately. Verify that the customer has the card first.',
    draw: 'Generate PIN',
    drawSure: 'The new PIN will be required whenever the code is entered manually. It’s shown only once.',
    drawn: (pin: string) => `The PIN is ${pin}. It won’t be shown again.`,
    remove: 'Remove PIN',
    removeSure: 'The code will work without a PIN.',
    tryHelp: 'An incorrect PIN counts as a failed attempt. Leave blank to check the card as if scanned.',
    drawEach: 'Generate a PIN for each code',
    list: 'Download PINs',
    listUntil: (until: string) => `Download the codes and PINs for your card printer by ${until}. They won’t be available after that.`,
  },
}

export const de: typeof en = {
  pin: {
    name: 'PIN',
    has: 'Vorhanden',
    waits: (until) => `Zu viele Fehlversuche. Die PIN ist bis ${until} gesperrt.`,
    endWait: 'PIN entsperren',
    endWaitSure: 'Die PIN ist sofort wieder gültig. Prüfen Sie vorher, ob der Kunde die Karte besitzt.',
    draw: 'PIN erzeugen',
    drawSure: 'Bei manueller Eingabe des Codes ist künftig die neue PIN erforderlich. Sie wird nur einmal angezeigt.',
    drawn: (pin) => `Die PIN ist ${pin}. Sie wird nicht erneut gezeigt.`,
    remove: 'PIN entfernen',
    removeSure: 'Der Code ist dann ohne PIN einlösbar.',
    tryHelp: 'Eine falsche PIN zählt als Fehlversuch. Ohne PIN wird die Karte wie bei einem Scan geprüft.',
    drawEach: 'Für jeden Code eine PIN erzeugen',
    list: 'PINs herunterladen',
    listUntil: (until) => `Laden Sie Codes und PINs für die Druckerei bis ${until} herunter. Danach sind sie nicht mehr verfügbar.`,
  },
}
