// The mapping table of an import: editing, saving, previews and row corrections.
import { address, asks, examine, expect, owner, test } from './browser.mjs'

const stock = (month) => ['Card number,Balance,Sold <b>,Occasion,Lage', `${month}-1,12.50,yes,Wedding,`, `${month}-2,50.00,no,Birthday,`, `${month}-3,20.00,yes,Wedding,`].join('\n')

await test(async () => {
  const olga = await owner()
  const choose = async (content) => {
    await olga.goto(`${address}/console/jobs/import`)
    await olga.getByLabel('Drop a file here or browse').first().setInputFiles({ name: 'cards.csv', mimeType: 'text/csv', buffer: Buffer.from(content) })
  }
  const meaning = (name) => olga.getByLabel(`Meaning of ${name}`, { exact: true })
  const map = async (entries) => {
    for (const [name, means] of Object.entries(entries)) await meaning(name).selectOption(means) // does not wait for the dry run
  }
  await choose(stock('JAN'))
  const sold = meaning('Sold <b>: no')
  await sold.focus()
  expect('cards can be created while rows are open', (await olga.getByRole('button', { name: /^Create/ }).count()) === 0)
  await map({ 'Sold <b>: yes': 'disabled', 'Sold <b>: no': 'active' })
  await olga.getByText(/including \D*32\.50 disabled/).waitFor()
  await map({ 'Sold <b>: yes': 'active', 'Sold <b>: no': 'disabled' })
  await olga.getByText(/including \D*50\.00 disabled/).waitFor()
  expect('a change lost the focus', await sold.evaluate((one) => one === document.activeElement))
  await olga.getByText(/An order of \D*100\.00 costs \D*87\.50/).waitFor()
  await examine(olga, 'mapping table')
  await olga.getByRole('button', { name: 'Accept 1 suggestion' }).click()
  await olga.getByRole('button', { name: 'Create 3 codes' }).click()
  await olga.getByText('All items were processed.').waitFor()
  expect('an unsold card pays', !(await asks(olga, 'GET', '/v1/vouchers/JAN-2')).active && (await asks(olga, 'GET', '/v1/vouchers/JAN-1')).active)

  await olga.goto(`${address}/console/codes/JAN-1`)
  await olga.getByRole('definition').getByText('Wedding').waitFor()

  await choose(stock('FEB'))
  await olga.getByRole('cell', { name: 'Saved', exact: true }).first().waitFor()
  await olga.getByRole('button', { name: 'Create 3 codes' }).waitFor()

  await olga.goto(`${address}/console/jobs/import`)
  await olga.getByText('Sold <b>[yes]=active').waitFor()
  await examine(olga, 'remembered answers')
  await olga.getByRole('button', { name: 'Delete the answer for Card number' }).click()
  await olga.getByText('Sold <b>[yes]=active').waitFor({ state: 'detached' })
  await choose(stock('FEB'))
  await sold.waitFor()
  expect('a forgotten answer still holds', (await olga.getByRole('button', { name: /^Create/ }).count()) === 0)

  // While the unit of money is open no sum is stated.
  await choose('Kartennummer;Betrag\n20994410381;25\n20994410388;50')
  await map({ Betrag: 'gift_balance' })
  await meaning('Amount unit').waitFor()
  expect('a sum is stated in a unit that nobody has chosen', (await olga.locator('dl.figs, dl.sums').count()) === 0)
  await map({ 'Amount unit': 'minor' })
  await olga.getByText(/This adds .*0\.75 in gift card liability/).waitFor()
  await map({ 'Amount unit': 'major' })
  await olga.getByText(/This adds .*75\.00 in gift card liability/).waitFor()
  await olga.getByRole('link', { name: 'Products', exact: true }).click() // leaving would discard the answers
  await olga.getByRole('button', { name: 'Keep editing' }).click()
  await olga.getByRole('dialog').waitFor({ state: 'detached' })
  expect('the mapping was lost', (await meaning('Amount unit').inputValue()) === 'major')

  // A list that somebody keeps by hand: empty cells, a code in two rows, and remarks that matter.
  await choose(['Code,Value,Balance,Remarks', 'HAND-1,$25.00,,', 'HAND-2,$20.00,$16.00,', 'HAND-2,$20.00,$9.00,came again', 'FIVER,$5 off,,min spend 20', 'COFFEE,free coffee,,'].join('\n'))
  await meaning('Duplicate codes').waitFor()
  expect('the first row is said to count while that is asked', (await olga.getByText(/The first row is used/).count()) === 0)
  await map({ Remarks: 'metadata', 'Blank balance': 'full', 'Missing usage limit': 'unlimited', 'Duplicate codes': 'last' })
  await olga.getByRole('button', { name: 'Create 3 codes' }).waitFor()
  await olga.getByRole('button', { name: 'Correct FIVER' }).click()
  await olga.getByLabel('Correction', { exact: true }).selectOption('Minimum purchase amount')
  await olga.getByLabel('New value').fill('20')
  await examine(olga, 'rows to look at')
  await olga.getByRole('button', { name: 'Apply', exact: true }).click()
  await olga.getByText(/No total limit · Orders of .*20\.00/).first().waitFor()
  await olga.getByRole('button', { name: 'Correct HAND-2' }).last().click()
  await olga.getByRole('button', { name: 'Apply', exact: true }).click()
  await olga.getByRole('button', { name: 'Remove: Disabled' }).waitFor()
  // A later correction replaces an earlier one, and the row says what it has become.
  const correct = async (code, how, cell) => {
    await olga.getByRole('button', { name: `Correct ${code}` }).last().click()
    await olga.getByLabel('Correction', { exact: true }).selectOption(how)
    if (cell) await olga.getByLabel('New value').fill(cell)
    await olga.getByRole('button', { name: 'Apply', exact: true }).click()
    await olga.locator('.tried[aria-busy="false"]').getByRole('button', { name: `Remove: ${how}` }).waitFor()
  }
  await correct('HAND-2', 'Enabled')
  expect('a card is switched off and on', (await olga.getByRole('button', { name: 'Remove: Disabled' }).count()) === 0)
  await correct('FIVER', 'Days of the week', 'weekends')
  await olga.getByText(/^Only: Sunday, Saturday/).first().waitFor()
  await olga.getByRole('button', { name: 'Create 3 codes' }).click()
  await olga.getByRole('cell', { name: /Value is "free coffee", which is not a number/ }).waitFor()
  await olga.getByText('Partially completed').waitFor()
  const left = async (code) => (await asks(olga, 'GET', `/v1/vouchers/${code}`)).gift.balance
  expect('a card has something else than its list says', (await left('HAND-1')) === 2500 && (await left('HAND-2')) === 900)

  // The list of a till: kinds of its own, a column that the rule takes for something else, and a row that nothing lists.
  await choose(['Code,Type,Value,Max x', 'TILL-1,GV,$30.50,', 'TILL-2,FS,,2020-01-31', 'TILL-3,GV,$9.50,'].join('\n'))
  await map({ 'Type: GV': 'card', 'Type: FS': 'free_shipping', 'Max x': 'redemption_quantity' })
  await olga.getByText(/Max x is "2020-01-31"/).first().waitFor()
  await map({ 'Max x': 'start_date', 'Missing usage limit': 'once' })
  await olga.getByRole('row', { name: /^TILL-2 Free shipping/ }).waitFor()
  await olga.getByLabel('Find a row by code').fill('TILL-3')
  await examine(olga, 'kinds of codes')
  await olga.getByRole('button', { name: 'Apply', exact: true }).click()
  await olga.getByRole('button', { name: 'Remove: TILL-3: Disabled' }).waitFor()
  await olga.getByRole('button', { name: 'Create 3 codes' }).click()
  await olga.getByText('All items were processed.').waitFor()
  expect('a code is not what was answered', (await left('TILL-1')) === 3050 && (await asks(olga, 'GET', '/v1/vouchers/TILL-2')).discount.type === 'UNIT' && !(await asks(olga, 'GET', '/v1/vouchers/TILL-3')).active)

  await olga.goto(`${address}/console/jobs/import`)
  await olga.getByRole('radiogroup', { name: 'Import type' }).getByText('Customers').click()
  await olga.getByLabel('Drop a file here or browse').first().setInputFiles({ name: 'people.csv', mimeType: 'text/csv', buffer: Buffer.from('Asiakas,Email\nK-901,k901@shop.example\nK-902,k902@shop.example') })
  await map({ Asiakas: 'source_id' })
  await olga.getByRole('button', { name: 'Import 2 rows' }).click()
  await olga.getByText('All items were processed.').waitFor()
  expect('a customer is not known by their number', (await asks(olga, 'GET', '/v1/customers/K-901')).email === 'k901@shop.example')

  // Orders without totals, in German.
  await olga.evaluate(() => localStorage.setItem('scrip-language', 'de'))
  await olga.goto(`${address}/console/jobs/import?of=orders`)
  const orders = 'Order number,Date,Email,Quantity,Price\nM1,2021-03-01,k901@shop.example,2,7.95\nM2,2021-03-02,k901@shop.example,-1,7.95'
  await olga.getByLabel('Datei hier ablegen oder auswählen').first().setInputFiles({ name: 'orders.csv', mimeType: 'text/csv', buffer: Buffer.from(orders) })
  await olga.getByLabel('Bedeutung von Bestellsumme').selectOption('Summe der Positionen')
  await olga.getByRole('row', { name: /^M1 15,90/ }).waitFor()
  await olga.getByText('Nicht importierte Gutschriften: 1').waitFor()
})
