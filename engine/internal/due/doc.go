// Package due does what is due, by itself: it makes, delivers and ends the gift cards that orders sell, and gives the codes
// and reminders that a project has switched on.
//
//   - D1 What is due is done once, whatever the nodes do. Each deed has a name, which the journal remembers for good, in one
//     step with the change that the deed makes: once.go. So whoever looks for what is due may look again, and two may look at once.
//   - D2 It is done when its time has come, and not before. What was missed while no node ran is done late.
//   - D3 A deed is an event. Its mail comes into the queue in one step with the note of how far the journal was read: letters.go.
//   - D4 Nothing here keeps an address or a message. They are read when they are needed, and are gone with their customer.
//   - D5 No request waits for any of it, but for that of a till which activates a card, and one that ends a card.
//   - D6 An automation does nothing for what was due before it was switched on, for who has ended its messages, or beyond the
//     bound of an hour: message.go.
//
// The leader does it. It stands on handout and on offers, which decides what an order sells: offers/sold_cards.go.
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
//	cards_replace.go   a lost card is blocked, and its money moves to a new one
//	cards_refunds.go   what is given back to a lost card moves on to the new one
//
// Automations:
//
//	automations.go     what a project has switched on, and what it may say
//	message.go         who gets a message, how many go out in an hour, and the code that comes with one
//	daily.go           goes through the customers each day: birthdays, absences, and what ends soon
//	after_order.go     a code some days after an order
//	budgets.go         budgets at 50, 80 and 100 %
//	message_words.go   what their mails say
//	stop.go            the page on which a customer ends them
package due
