// Package automation runs scheduled tasks on the leader: it issues, delivers and cancels sold gift cards,
// and runs a project's automations. Package orderstate determines the cards
// that an order sells.
//
//   - D1 Each action runs once. Its name is recorded permanently in the journal, atomically with
//     its change, so scans may repeat or overlap.
//   - D2 No action runs early. Actions missed during downtime run late.
//   - D3 An action is an event. Its email is queued atomically with the journal checkpoint.
//   - D4 Addresses and personal messages are not stored here. They are read on demand and erased
//     with the customer.
//   - D5 Only requests that activate or cancel a card wait for this work.
//   - D6 Automations are not retroactive, and respect unsubscribes and the hourly limit.
package automation
