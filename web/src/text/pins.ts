export const en = {
  pin: {
    name: 'PIN',
    has: 'It has one',
    waits: (until: string) => `The PIN was wrong too often. The card takes none until ${until}.`,
    endWait: 'End the wait',
    endWaitSure: 'The card takes its PIN again at once. Make sure that who asks for this has the card.',
    draw: 'Draw a PIN',
    drawSure: 'From now on, who types the code needs the new PIN. You see it once.',
    drawn: (pin: string) => `The PIN is ${pin}. It is not shown again.`,
    remove: 'Remove the PIN',
    removeSure: 'From now on the code alone is enough.',
    tryHelp: 'For a card that has one. A wrong one counts. Without one the card is tried as if it was scanned.',
    drawEach: 'Draw a PIN for each',
    list: 'Save the PINs',
    listUntil: (until: string) => `The list of the codes with their PINs is for who prints the cards. You can save it until ${until}, and never after that.`,
  },
}

export const de: typeof en = {
  pin: {
    name: 'PIN',
    has: 'Vorhanden',
    waits: (until) => `Die PIN war zu oft falsch. Bis ${until} nimmt die Karte keine an.`,
    endWait: 'Wartezeit beenden',
    endWaitSure: 'Die Karte nimmt ihre PIN sofort wieder an. Vergewissern Sie sich, dass die Person, die darum bittet, die Karte hat.',
    draw: 'PIN erzeugen',
    drawSure: 'Wer den Code tippt, braucht von jetzt an die neue PIN. Sie sehen sie einmal.',
    drawn: (pin) => `Die PIN ist ${pin}. Sie wird nicht noch einmal gezeigt.`,
    remove: 'PIN entfernen',
    removeSure: 'Von jetzt an genügt der Code allein.',
    tryHelp: 'Für eine Karte, die eine hat. Eine falsche zählt. Ohne PIN wird die Karte geprüft, als wäre sie gescannt.',
    drawEach: 'Für jeden eine PIN erzeugen',
    list: 'PINs speichern',
    listUntil: (until) => `Die Liste der Codes mit ihren PINs ist für die Druckerei. Sie können sie bis ${until} speichern, danach nie mehr.`,
  },
}
