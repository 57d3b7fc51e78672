// Package people knows who asks: keys of programs and pages, the team and its rights, customers on their own page,
// and the mails to all of them.
//
//   - W1 A secret is kept as its hash, shown once, and ends at once when it is revoked.
//   - W2 Whoever guesses codes, passwords or links is stopped, and nobody else is: guesses.go, staff_attempts.go.
//   - W3 A mail is sent by the leader, once but for a crash in between, and no request waits for it: mails_send.go.
//   - W4 The audit log says who has changed what, and cannot be changed unseen: audit.go.
//   - W5 A customer's page shows and changes what is hers.
//   - W6 Nobody releases what she has asked for, and what is released is done once: requests_decide.go.
//
// It stands on offers and handout.
//
// # Files
//
// Access keys, and projects:
//
//	keys.go              makes, rotates and revokes keys
//	authenticate.go      who a request comes from, and which limits its key has
//	bearer.go            tokens of /oauth/token, and when they end
//	bearer_revoke.go     whether a token still opens, and how its key ends it
//	key_uses.go          when a key was used last
//	attempts.go          logs and counts wrong keys and codes, and stops nobody
//	projects.go          the list of projects, new ones, and who may govern them
//	project.go           the settings of a project; project_evaluation.go by which rules its discounts are computed
//	management.go        the team and the stacking rules, as clients of Voucherify ask for them
//
// Public keys, for pages of a shop that everybody can read:
//
//	public.go            what a public key proves, and from which origins it works
//	public_keys.go       the settings of a project for public keys
//	public_redeem.go     validates and redeems for a page
//	public_acts.go       what a page may do for a customer who has a token: claim a code, agree, track
//	public_bounds.go     how much a customer or a network may do with public keys
//	guesses.go           who guesses codes, and for how long that one is stopped
//	gossip.go            tells the other nodes of guesses and wrong passwords
//
// The team. What a role may do is in package staff:
//
//	staff.go             members and their sessions, as they are stored
//	staff_members.go     invites, changes and removes members; the last owner stays
//	staff_sign_in.go     sign-in, known devices, links of invitations; how long a session lasts
//	staff_provider.go    sign-in through an identity provider
//	staff_secrets.go     passwords and the second factor
//	staff_attempts.go    wrong passwords: how many there may be, and who is locked out
//	staff_mails.go       links by mail, also for a forgotten password
//	staff_language.go    in which language a member gets her mails
//	staff_goodwill.go    how much goodwill somebody of support gives in a day
//	saved_filters.go     filters of lists that members have named
//	requests.go          what one person asks for: made, and read
//	requests_decide.go   how another one decides it, and it is done once
//	requests_again.go    a change and a start of one person do not outdate each other
//
// The page of a customer:
//
//	portal.go            links and tokens by which customers enter, and how long they last
//	portal_mail.go       entering with a code that comes by mail
//	portal_strangers.go  how many mails with codes strangers can cause
//	portal_pages.go      what customers see there, claim, add, change and delete
//	portal_ends.go       tokens that have ended early: used links, signed out
//
// Mails. What they say is in package mails:
//
//	mails.go             the queue of mails: how long one waits, and in which language it is
//	mails_send.go        sends mails, tries again, and gives up
//	mails_letters.go     mails that follow from the journal: how many the queue takes at a time
//	mails_admins.go      mails to owners and admins
//	mail_texts.go        what a shop says instead of our texts
//	erase_mails.go       what becomes of mails to an erased customer
//
// The audit log:
//
//	audit.go             who has changed what; exports of the log
//	audit_shown.go       the changed fields in words for people
//	audit_names.go       names in place of ids; who has released a change
//	people.go            the type People; work.go what the leader and each node do
package people
