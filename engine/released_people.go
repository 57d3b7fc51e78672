package engine

import (
	"context"
	"net/netip"

	"github.com/scrip-engine/scrip/engine/internal/people"
	"github.com/scrip-engine/scrip/wire"
)

// What programs reach of people, under the names that this package has always had.

type (
	// AuditQuery says which entries are wanted. Empty fields filter nothing.
	AuditQuery = people.AuditQuery
	// Entry is what a browser keeps of a sign-in.
	Entry = people.Entry
	// Identity is somebody for whom an identity provider vouches.
	Identity = people.Identity
	// Mail is something that somebody is told.
	Mail = people.Mail
	// Mailer hands mails to a mail server, as *mails.SMTP does.
	Mailer = people.Mailer
	// Shopper is what a request with a public key has besides its Call.
	Shopper = people.Shopper
	// Visitor is who signs in, as the server sees it.
	Visitor = people.Visitor
)

// Audit lists who has changed what, the newest first. Some roles see what they have done themselves.
func (e *Engine) Audit(ctx context.Context, c Call, q AuditQuery) (*wire.List[wire.AuditEntry], error) {
	return e.people.Audit(ctx, c, q)
}

// AuditRecords returns entries behind a number as they are chained, for who keeps them elsewhere.
func (e *Engine) AuditRecords(ctx context.Context, after uint64) (lines [][]byte, err error) {
	return e.people.AuditRecords(ctx, after)
}

// Authenticate finds who an app id and token belong to. It does not allocate.
func (e *Engine) Authenticate(appID []byte, token []byte) (Caller, bool) {
	return e.people.Authenticate(appID, token)
}

// AuthenticateBearer finds who a bearer token belongs to.
func (e *Engine) AuthenticateBearer(token []byte) (Caller, bool) {
	return e.people.AuthenticateBearer(token)
}

// AuthenticateManagement finds who the id and the token of a management key belong to.
func (e *Engine) AuthenticateManagement(id []byte, token []byte) (Caller, bool) {
	return e.people.AuthenticateManagement(id, token)
}

// BeginSecondFactor returns what an authenticator app needs; or it ends the second factor and
// returns nil. Nothing is asked for before ConfirmSecondFactor.
func (e *Engine) BeginSecondFactor(ctx context.Context, c Call, req *wire.StaffFactorBegin) (*wire.StaffFactor, error) {
	return e.people.BeginSecondFactor(ctx, c, req)
}

// ChangeSigningKey ends every bearer token at once: for after a leak of the data
// directory, a backup or cluster.secret. Whoever has a key asks for a new token.
func (e *Engine) ChangeSigningKey(ctx context.Context) error { return e.people.ChangeSigningKey(ctx) }

// SetStaffLanguage keeps in which language who asks uses the console: her mails are in it.
func (e *Engine) SetStaffLanguage(ctx context.Context, c Call, req *wire.StaffLanguage) error {
	return e.people.SetStaffLanguage(ctx, c, req)
}

// ChangeStaffPassword sets another password, and ends the member's other sessions.
func (e *Engine) ChangeStaffPassword(ctx context.Context, c Call, req *wire.StaffPassword) error {
	return e.people.ChangeStaffPassword(ctx, c, req)
}

// ConfirmSecondFactor asks for a code with every sign-in from now on. The answer has the backup
// codes, which nobody can read again.
func (e *Engine) ConfirmSecondFactor(ctx context.Context, c Call, req *wire.StaffFactorConfirm) (*wire.StaffBackupCodes, error) {
	return e.people.ConfirmSecondFactor(ctx, c, req)
}

// CreateKey makes a server key, or with the role CLIENT a public key. Its secret is in the answer and nowhere else.
func (e *Engine) CreateKey(ctx context.Context, c Call, req *wire.APIKeyCreate) (*wire.APIKey, error) {
	return e.people.CreateKey(ctx, c, req)
}

// CreateProject makes a project with its first ADMIN key, whose secret is in the answer and nowhere else.
func (e *Engine) CreateProject(ctx context.Context, c Call, req *wire.ManagedProjectPut) (*wire.ManagedProject, error) {
	return e.people.CreateProject(ctx, c, req)
}

// CustomerToken makes a token with which a page can prove to public keys which customer it
// is open for. The shop's server asks for it when it knows who has logged in.
func (e *Engine) CustomerToken(ctx context.Context, c Call, ref string, req *wire.CustomerTokenCreate) (*wire.CustomerToken, error) {
	return e.people.CustomerToken(ctx, c, ref, req)
}

// DeleteMail forgets a mail: one that waits is not sent.
func (e *Engine) DeleteMail(ctx context.Context, c Call, id string) error {
	return e.people.DeleteMail(ctx, c, id)
}

// DeleteMailText goes back to our text; in a language that we do not speak, to none.
func (e *Engine) DeleteMailText(ctx context.Context, c Call, ref string) error {
	return e.people.DeleteMailText(ctx, c, ref)
}

// DeleteSavedFilter forgets a filter. Those of others an owner or an admin can forget.
func (e *Engine) DeleteSavedFilter(ctx context.Context, c Call, id string) error {
	return e.people.DeleteSavedFilter(ctx, c, id)
}

// DeleteStaff deletes a member with all sessions.
func (e *Engine) DeleteStaff(ctx context.Context, c Call, id string) error {
	return e.people.DeleteStaff(ctx, c, id)
}

// Denied is told of a request that was refused before the engine saw it, since appID and
// what came with it open nothing, or with a caller since its role does not suffice. It
// does not keep appID.
func (e *Engine) Denied(appID []byte, caller Caller) { e.people.Denied(appID, caller) }

// EndStaffSession ends a session of who asks.
func (e *Engine) EndStaffSession(ctx context.Context, c Call, id string) error {
	return e.people.EndStaffSession(ctx, c, id)
}

// EnterStaff begins a session for somebody whom the caller has identified. Who is not a member becomes one.
// Her role is that of the provider from then on; the last owner stays one.
func (e *Engine) EnterStaff(ctx context.Context, c Call, from Visitor, who *Identity) (*Entry, error) {
	return e.people.EnterStaff(ctx, c, from, who)
}

// FilteredKeys lists those keys that filters let through, as in Page.
func (e *Engine) FilteredKeys(ctx context.Context, c Call, filters string) (*wire.List[wire.APIKey], error) {
	return e.people.FilteredKeys(ctx, c, filters)
}

// FirstStaffLink returns the token of a link for the first owner while nobody can sign in.
func (e *Engine) FirstStaffLink(ctx context.Context) (token string, err error) {
	return e.people.FirstStaffLink(ctx)
}

// ForgetGuesser lets a guesser go on at once.
func (e *Engine) ForgetGuesser(ctx context.Context, c Call, id string) error {
	return e.people.ForgetGuesser(ctx, c, id)
}

// Guessers lists who has tried codes through public keys that could not be applied: those with
// most wrong guesses first.
func (e *Engine) Guessers(ctx context.Context, c Call) (*wire.List[wire.Guesser], error) {
	return e.people.Guessers(ctx, c)
}

// InProject is the caller in another project, if she may work there.
func (e *Engine) InProject(c Caller, ref string) (Caller, bool) { return e.people.InProject(c, ref) }

// InviteManagedUser invites somebody to the team. She works in all projects, with one role.
func (e *Engine) InviteManagedUser(ctx context.Context, c Call, req *wire.ManagedUserInvite) error {
	return e.people.InviteManagedUser(ctx, c, req)
}

// InviteStaff makes a member, who sets a password by the link in the answer.
func (e *Engine) InviteStaff(ctx context.Context, c Call, req *wire.StaffMemberCreate) (*wire.StaffLink, error) {
	return e.people.InviteStaff(ctx, c, req)
}

// Keys lists the project's keys, revoked ones too.
func (e *Engine) Keys(ctx context.Context, c Call) (*wire.List[wire.APIKey], error) {
	return e.people.Keys(ctx, c)
}

// LinkStaff gives a member another link, who has lost the first one or the password.
func (e *Engine) LinkStaff(ctx context.Context, c Call, id string) (*wire.StaffLink, error) {
	return e.people.LinkStaff(ctx, c, id)
}

// MailTexts lists what the mails of a project say, in each language that there is.
func (e *Engine) MailTexts(ctx context.Context, c Call) (*wire.List[wire.MailText], error) {
	return e.people.MailTexts(ctx, c)
}

// Mails lists what waits to be sent and what was given up, the newest first. Only who may change
// the team reads what a demo's mails say: they hold ways in.
func (e *Engine) Mails(ctx context.Context, c Call) (*wire.List[wire.Mail], error) {
	return e.people.Mails(ctx, c)
}

// ManagedProject reads the caller's project.
func (e *Engine) ManagedProject(ctx context.Context, c Call) (*wire.ManagedProject, error) {
	return e.people.ManagedProject(ctx, c)
}

// ManagedStacking reads how codes combine in the caller's project.
func (e *Engine) ManagedStacking(ctx context.Context, c Call) (*wire.ManagedStacking, error) {
	return e.people.ManagedStacking(ctx, c)
}

// ManagedUser reads a member by id or e-mail address.
func (e *Engine) ManagedUser(ctx context.Context, c Call, ref string) (*wire.ManagedUser, error) {
	return e.people.ManagedUser(ctx, c, ref)
}

// ManagedUsers lists the team.
func (e *Engine) ManagedUsers(ctx context.Context, c Call) (*wire.List[wire.ManagedUser], error) {
	return e.people.ManagedUsers(ctx, c)
}

// MayDeny returns an error where a key that nobody knows here may be good all the same: this node does
// not hear what others have made. It is asked after Authenticate, which has looked for news.
func (e *Engine) MayDeny() error { return e.people.MayDeny() }

// OAuthToken exchanges an app id and token for a bearer token.
func (e *Engine) OAuthToken(appID []byte, token []byte) (wire.OAuthToken, error) {
	return e.people.OAuthToken(appID, token)
}

// OpensFrom reports whether the key of a caller that is Bound opens from an address.
func (e *Engine) OpensFrom(c Caller, addr netip.Addr) bool { return e.people.OpensFrom(c, addr) }

// Project reads the caller's project.
func (e *Engine) Project(ctx context.Context, c Call) (*wire.Project, error) {
	return e.people.Project(ctx, c)
}

// Projects lists those that the caller may work in.
func (e *Engine) Projects(ctx context.Context, c Call) (*wire.List[wire.ManagedProject], error) {
	return e.people.Projects(ctx, c)
}

// PublicAddress is the address of a path for who reads it elsewhere, as in a mail.
func (e *Engine) PublicAddress(path string) string { return e.people.PublicAddress(path) }

// PutMailText gives a project a text of its own. ref is the name of the mail, a point and the
// language.
func (e *Engine) PutMailText(ctx context.Context, c Call, ref string, req *wire.MailTextPut) (*wire.MailText, error) {
	return e.people.PutMailText(ctx, c, ref, req)
}

// PutSavedFilter names a filter, or replaces the one of the same list and name.
func (e *Engine) PutSavedFilter(ctx context.Context, c Call, req *wire.SavedFilterPut) (*wire.SavedFilter, error) {
	return e.people.PutSavedFilter(ctx, c, req)
}

// RedemptionRefused counts a redemption that was refused with an error key before the
// engine saw it.
func (e *Engine) RedemptionRefused(key string) { e.people.RedemptionRefused(key) }

// ResetStaffPassword sends a link to a member of the team. Nobody learns who is one.
func (e *Engine) ResetStaffPassword(ctx context.Context, c Call, from Visitor, req *wire.StaffReset) error {
	return e.people.ResetStaffPassword(ctx, c, from, req)
}

// RevokeKey ends a key for ever. When it returns, nothing that it asks for later
// succeeds (P7). The last key that administers the project for good stays: without it
// nobody could make another.
func (e *Engine) RevokeKey(ctx context.Context, c Call, id string) error {
	return e.people.RevokeKey(ctx, c, id)
}

// RotateKey gives a key a new secret. The one before stays valid until the next
// rotation, so that a fleet can move over without a pause; there are never three.
func (e *Engine) RotateKey(ctx context.Context, c Call, id string) (*wire.APIKey, error) {
	return e.people.RotateKey(ctx, c, id)
}

// SavedFilters lists the filters of a project that who asks finds there, hers before those of others.
func (e *Engine) SavedFilters(ctx context.Context, c Call, project string) (*wire.List[wire.SavedFilter], error) {
	return e.people.SavedFilters(ctx, c, project)
}

// SendMail puts a mail into the queue. When it returns nil the mail is sent, whatever happens to
// this node; or the page of mails says why not. Whoever calls it for strangers bounds how often.
func (e *Engine) SendMail(ctx context.Context, c *Call, m *Mail) error {
	return e.people.SendMail(ctx, c, m)
}

// SendsMail reports whether mails reach anybody. Without it nobody should be offered one.
func (e *Engine) SendsMail() bool { return e.people.SendsMail() }

// ServesAt says under which address browsers reach the server, where Config.PublicURL does not.
func (e *Engine) ServesAt(url string) { e.people.ServesAt(url) }

// SignIn begins a session for whoever proves who she is.
func (e *Engine) SignIn(ctx context.Context, c Call, from Visitor, req *wire.StaffSignIn) (*Entry, error) {
	return e.people.SignIn(ctx, c, from, req)
}

// SignOut ends the session that asks.
func (e *Engine) SignOut(ctx context.Context, c Call) error { return e.people.SignOut(ctx, c) }

// StaffCaller finds who a session belongs to. Its rights are those of staff.Role: whoever calls
// a method for it has asked them.
func (e *Engine) StaffCaller(token []byte) (Caller, bool) { return e.people.StaffCaller(token) }

// StaffLink is the way in for whoever runs the node, where nobody else can let her in: a link
// for a member, or with create for a new owner.
func (e *Engine) StaffLink(ctx context.Context, email string, create bool) (*wire.StaffLink, error) {
	return e.people.StaffLink(ctx, email, create)
}

// StaffMembers lists the team.
func (e *Engine) StaffMembers(ctx context.Context, c Call) (*wire.List[wire.StaffMember], error) {
	return e.people.StaffMembers(ctx, c)
}

// StaffSession returns who asks.
func (e *Engine) StaffSession(ctx context.Context, c Call) (*wire.StaffSession, error) {
	return e.people.StaffSession(ctx, c)
}

// StaffSessions lists the sessions of who asks, the newest first.
func (e *Engine) StaffSessions(ctx context.Context, c Call) (*wire.List[wire.StaffSession], error) {
	return e.people.StaffSessions(ctx, c)
}

// UpdateManagedProject changes the caller's project.
func (e *Engine) UpdateManagedProject(ctx context.Context, c Call, req *wire.ManagedProjectPut) (*wire.ManagedProject, error) {
	return e.people.UpdateManagedProject(ctx, c, req)
}

// UpdateManagedStacking changes that; without a request it becomes what it is by default.
func (e *Engine) UpdateManagedStacking(ctx context.Context, c Call, req *wire.StackingRulesUpdate) (*wire.ManagedStacking, error) {
	return e.people.UpdateManagedStacking(ctx, c, req)
}

// UpdateManagedUser gives a member another role.
func (e *Engine) UpdateManagedUser(ctx context.Context, c Call, ref string, req *wire.ManagedUserPut) (*wire.ManagedUser, error) {
	return e.people.UpdateManagedUser(ctx, c, ref, req)
}

// UpdateProject changes settings of the caller's project. When it returns, redemptions
// follow.
func (e *Engine) UpdateProject(ctx context.Context, c Call, req *wire.ProjectUpdate) (*wire.Project, error) {
	return e.people.UpdateProject(ctx, c, req)
}

// UpdateStaff changes a member. With another role, or disabled, she has to sign in again.
func (e *Engine) UpdateStaff(ctx context.Context, c Call, id string, req *wire.StaffMemberUpdate) (*wire.StaffMember, error) {
	return e.people.UpdateStaff(ctx, c, id, req)
}

// UseMailer sends mails through another mail server from now on, as Config.Mail says it for the start. What is on
// its way goes through the one before.
func (e *Engine) UseMailer(m Mailer) { e.people.UseMailer(m) }

// UseStaffLink sets a password by a link that opens once, and begins a session. Without a
// password it only says whose link it is.
func (e *Engine) UseStaffLink(ctx context.Context, c Call, from Visitor, req *wire.StaffLinkUse) (*Entry, error) {
	return e.people.UseStaffLink(ctx, c, from, req)
}

// IntrospectToken says whether a bearer token of the caller's key opens anything. That of another key is not active.
func (e *Engine) IntrospectToken(ctx context.Context, c Call, token string) (*wire.OAuthTokenState, error) {
	return e.people.IntrospectToken(ctx, c, token)
}

// RevokeToken ends a bearer token of the caller's key. One that opens nothing needs no end.
func (e *Engine) RevokeToken(ctx context.Context, c Call, token string) error {
	return e.people.RevokeToken(ctx, c, token)
}
