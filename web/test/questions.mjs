// A shop brings its stock of cards, of which some were never sold. It is asked once, and next month not at all.
import { address, asks, examine, expect, owner, test } from './browser.mjs'

const stock = (month) => ['Card number,Balance,Sold <b>,Occasion,Lage', `${month}-1,12.50,yes,Wedding,`, `${month}-2,50.00,no,Birthday,`, `${month}-3,20.00,yes,Wedding,`].join('\n')

await test(async () => {
  const olga = await owner()
  const choose = async (content) => {
    await olga.goto(`${address}/console/jobs/import`)
    await olga.getByLabel('Drop a file here or browse').first().setInputFiles({ name: 'cards.csv', mimeType: 'text/csv', buffer: Buffer.from(content) })
  }
  await choose(stock('JAN'))
  const sold = olga.getByRole('group', { name: '“Sold <b>”: which cards should be active?' })
  await sold.waitFor()
  expect('cards can be created before the answers', (await olga.getByRole('button', { name: /^Create/ }).count()) === 0)
  await examine(olga, 'questions about columns')

  // The sums follow the answer, and an answer can be changed.
  await sold.getByRole('button', { name: /^Only the one marked “no” .*50\.00 spendable in total$/ }).click()
  await olga.getByText(/including \D*32\.50 disabled/).waitFor()
  await sold.getByRole('button', { name: /^Only the 2 marked “yes” .*32\.50 spendable in total$/ }).press('Enter')
  await olga.getByText(/including \D*50\.00 disabled/).waitFor()
  expect('an answer has lost the focus', await sold.getByRole('button', { pressed: true }).evaluate((one) => one === document.activeElement))
  await olga.getByRole('row', { name: /^Sold <b>.*Status/ }).waitFor()
  await olga.getByLabel('Occasion (Wedding, Birthday)').check()
  await olga.getByRole('button', { name: 'Use selected' }).click()
  await olga.getByRole('group', { name: /^“Occasion”/ }).getByRole('button', { name: 'All. Save the column as metadata' }).click()
  await olga.getByRole('button', { name: 'Create 3 codes' }).click()
  await olga.getByText('All items were processed.').waitFor()
  expect('an unsold card pays', !(await asks(olga, 'GET', '/v1/vouchers/JAN-2')).active && (await asks(olga, 'GET', '/v1/vouchers/JAN-1')).active)

  await olga.goto(`${address}/console/codes/JAN-1`)
  await olga.getByRole('definition').getByText('Wedding').waitFor()

  await choose(stock('FEB'))
  await olga.getByText('Saved from a previous import').first().waitFor()
  await olga.getByRole('button', { name: 'Create 3 codes' }).waitFor()

  await olga.goto(`${address}/console/jobs/import`)
  await olga.getByText('Active values: yes').waitFor()
  await examine(olga, 'remembered answers')
  await olga.getByRole('button', { name: 'Delete the answer for Sold <b>' }).click()
  await olga.getByText('Active values: yes').waitFor({ state: 'detached' })
  await choose(stock('FEB'))
  await sold.waitFor()
  expect('a forgotten answer still holds', (await olga.getByRole('button', { name: /^Create/ }).count()) === 0)

  // While the unit of money is open no sum is stated, and each answer says what would follow.
  await choose('Kartennummer;Betrag\n20994410381;25\n20994410388;50')
  const worth = olga.getByRole('group', { name: 'What is 25 in “Betrag”?' })
  const [minor, major] = [/0\.25 gift card balance .*0\.75 spendable in total$/, /25\.00 gift card balance .*75\.00 spendable in total$/].map((name) => worth.getByRole('button', { name }))
  await minor.waitFor()
  expect('a sum is stated in a unit that nobody has chosen', (await olga.locator('dl.figs, dl.sums').count()) === 0)
  await minor.click()
  await olga.getByText(/^Amounts in minor units: 1250 means \D+12\.50$/).waitFor()
  await major.click()
  await olga.getByText(/This adds .*75\.00 in gift card liability/).waitFor()
  await olga.getByRole('link', { name: 'Products', exact: true }).click() // her answers would be gone
  await olga.getByRole('button', { name: 'Keep editing' }).click()
  await olga.getByRole('dialog').waitFor({ state: 'detached' })
  await olga.getByText('Amounts in USD, as written').waitFor()
  expect('an answered question has become two, or hides its answer', (await olga.locator('li.asks').count()) === 1 && (await worth.getByRole('button', { pressed: true }).innerText()) === (await major.innerText()))

  // A list that somebody keeps by hand: empty cells, a code in two rows, and remarks that matter.
  await choose(['Code,Value,Balance,Remarks', 'HAND-1,$25.00,,', 'HAND-2,$20.00,$16.00,', 'HAND-2,$20.00,$9.00,came again', 'FIVER,$5 off,,min spend 20', 'COFFEE,free coffee,,'].join('\n'))
  const answers = [/^Save comments as metadata/, /^The initial value/, /^Unlimited/, /^The last row/]
  await olga.getByRole('button', { name: /^The last row/ }).waitFor()
  expect('the first row is said to count while that is asked', (await olga.getByText(/The first row is used/).count()) === 0)
  for (const answer of answers) await olga.getByRole('button', { name: answer }).click() // quicker than the server: none is lost
  for (const answer of answers) await olga.getByRole('button', { name: answer, pressed: true }).waitFor()
  await olga.getByRole('button', { name: 'Correct FIVER' }).click()
  await olga.getByLabel('Correction', { exact: true }).selectOption('Minimum purchase amount')
  await olga.getByLabel('New value').fill('20')
  await examine(olga, 'rows to look at')
  await olga.getByRole('button', { name: 'Apply', exact: true }).click()
  await olga.getByText(/No total limit · Orders of .*20\.00/).waitFor()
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
  await olga.getByText(/^Only: Sunday, Saturday/).waitFor()
  await olga.getByRole('button', { name: 'Create 3 codes' }).click()
  await olga.getByRole('cell', { name: /Value is "free coffee", which is not a number/ }).waitFor()
  await olga.getByText('Partially completed').waitFor()
  const left = async (code) => (await asks(olga, 'GET', `/v1/vouchers/${code}`)).gift.balance
  expect('a card has something else than its list says', (await left('HAND-1')) === 2500 && (await left('HAND-2')) === 900)

  // The list of a till: kinds of its own, a column that the rule takes for something else, and a row that nothing lists.
  await choose(['Code,Type,Value,Max x', 'TILL-1,GV,$30.50,', 'TILL-2,FS,,2020-01-31', 'TILL-3,GV,$9.50,'].join('\n'))
  for (const [word, answer] of [['GV', /^Gift cards/], ['FS', /^Free shipping/]]) {
    const kind = olga.getByRole('group', { name: `What type of code is “${word}” in “Type”?` })
    await kind.getByRole('button', { name: answer }).click()
    await kind.getByRole('button', { name: answer, pressed: true }).waitFor()
  }
  const column = olga.getByRole('group', { name: 'What does “Max x” contain?' })
  await column.getByRole('button', { name: 'Something else' }).click()
  await column.getByLabel('Something else').selectOption('Usage limit')
  await column.getByRole('button', { name: 'Apply', exact: true }).click()
  await olga.getByText(/Max x is "2020-01-31"/).first().waitFor()
  await column.getByRole('button', { name: 'Start date' }).click()
  await olga.getByRole('button', { name: /^Once Each code is valid for one order/ }).click()
  await olga.getByRole('button', { name: /^Once Each code is valid for one order/, pressed: true }).waitFor()
  await olga.getByRole('cell', { name: 'Free shipping', exact: true }).waitFor()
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
  await olga.getByRole('button', { name: /^Asiakas/ }).click()
  await olga.getByRole('button', { name: 'Import 2 rows' }).click()
  await olga.getByText('All items were processed.').waitFor()
  expect('a customer is not known by her number', (await asks(olga, 'GET', '/v1/customers/K-901')).email === 'k901@shop.example')
})
