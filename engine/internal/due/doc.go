// Package due does what is due, by itself: it makes, delivers and ends the gift cards that orders sell.
//
//   - D1 What is due is done once, whatever the nodes do. Each deed has a name, which the journal remembers for good, in one
//     step with the change that the deed makes: once.go. So whoever looks for what is due may look again, and two may look at once.
//   - D2 It is done when its time has come, and not before. What was missed while no node ran is done late.
//   - D3 A deed is an event. Its mail comes into the queue in one step with the note of how far the journal was read: letters.go.
//   - D4 Nothing here keeps an address or a message. They are read when they are needed, and are gone with their customer.
//   - D5 No request waits for any of it, but for that of a till which activates a card.
//
// The leader does it. It stands on offers, which decides what an order sells: offers/sold_cards.go.
//
// # Files
//
// At this time, once:
//
//	once.go            does something once, under a name
//	follow.go          reads the journal on from where a project has come
//	timers.go          looks at an order again at a time
//	letters.go         which deeds become mails, and how they come into the queue
//	due.go             the type Due, and what the leader does in each round
//
// Gift cards that are sold:
//
//	cards.go           makes the cards agree with their order: made, ended, back again, delivered
//	cards_read.go      the cards of an order; sends one again
//	cards_page.go      what the mail and the page of a card say
//	cards_activate.go  a card of plastic that is sold at a till
package due
