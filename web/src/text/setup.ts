export const en = {
  title: 'Set up your shop',
  lead: 'Choose these settings before you add products or offers.',
  currencyHelp: 'Used for prices, budgets and reports. It can’t be changed once the project has data.',
  save: 'Save and continue',
  skip: 'Skip for now',

  // The steps of Get started.
  settings: 'Check your currency and time zone',
  settingsHelp: (currency: string, zone: string) =>
    `Prices are in ${currency}, and dates are in the time zone ${zone}.`,
  toSettings: 'Change settings',
  products: 'Add your products',
  productsHelp: 'Import your catalog with its regular prices, from a spreadsheet or your shop’s export.',
  toProducts: 'Import products',
  prices: 'Upload a price list',
  pricesHelp: 'Set sale prices and discounts for many products with one file.',
  toPrices: 'Import prices',
  register: 'Sell in a store',
  registerHelp: 'Scan products and codes at the point of sale, in any browser.',
  toRegister: 'Open register',
  checkout: 'Connect your online shop',
  checkoutHelp: 'Price carts and redeem codes from your checkout through the API.',
  toCheckout: 'Read the checkout guide',
}

export const de: typeof en = {
  title: 'Shop einrichten',
  lead: 'Wählen Sie diese Einstellungen, bevor Sie Produkte oder Angebote anlegen.',
  currencyHelp:
    'Gilt für Preise, Budgets und Berichte. Sie lässt sich nicht mehr ändern, sobald das Projekt Daten enthält.',
  save: 'Speichern und weiter',
  skip: 'Vorerst überspringen',

  settings: 'Währung und Zeitzone prüfen',
  settingsHelp: (currency, zone) => `Preise gelten in ${currency}, Datumsangaben in der Zeitzone ${zone}.`,
  toSettings: 'Einstellungen ändern',
  products: 'Produkte anlegen',
  productsHelp: 'Importieren Sie Ihren Katalog mit den Normalpreisen, aus einer Tabelle oder dem Export Ihres Shops.',
  toProducts: 'Produkte importieren',
  prices: 'Preisliste hochladen',
  pricesHelp: 'Legen Sie Aktionspreise und Rabatte für viele Produkte mit einer Datei fest.',
  toPrices: 'Preise importieren',
  register: 'In der Filiale verkaufen',
  registerHelp: 'Scannen Sie Produkte und Codes an der Kasse, in jedem Browser.',
  toRegister: 'Kasse öffnen',
  checkout: 'Onlineshop anbinden',
  checkoutHelp: 'Berechnen Sie Warenkörbe und lösen Sie Codes in Ihrem Checkout über die API ein.',
  toCheckout: 'Checkout-Anleitung lesen',
}
