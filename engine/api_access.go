package engine

import (
	"context"
	"net/netip"

	"github.com/scrip-engine/scrip/engine/internal/access"
	"github.com/scrip-engine/scrip/wire"
)

type (
	// AuditQuery filters the audit log. Empty fields match everything.
	AuditQuery = access.AuditQuery
	// Entry holds the credentials that a browser stores after sign-in.
	Entry = access.Entry
	// Identity is a user authenticated by an identity provider.
	Identity = access.Identity
	// Mail is an email to be queued.
	Mail = access.Mail
	// Mailer delivers emails to a mail server. *mails.SMTP implements it.
	Mailer = access.Mailer
	// Shopper holds the client details of a public key request.
	Shopper = access.Shopper
	// Visitor describes the client of a sign-in attempt.
	Visitor = access.Visitor
)

// Audit lists audit entries, newest first. Some roles see only their own actions.
func (e *Engine) Audit(ctx context.Context, c Call, q AuditQuery) (*wire.List[wire.AuditEntry], error) {
	return e.access.Audit(ctx, c, q)
}

// AuditRecords returns the chained audit records after a sequence number, for external archiving.
func (e *Engine) AuditRecords(ctx context.Context, after uint64) (lines [][]byte, err error) {
	return e.access.AuditRecords(ctx, after)
}

// Authenticate returns the Caller for an app ID and token. It does not allocate.
func (e *Engine) Authenticate(appID []byte, token []byte) (Caller, bool) {
	return e.access.Authenticate(appID, token)
}

// AuthenticateBearer returns the Caller for a bearer token.
func (e *Engine) AuthenticateBearer(token []byte) (Caller, bool) {
	return e.access.AuthenticateBearer(token)
}

// AuthenticateManagement returns the Caller for a management key.
func (e *Engine) AuthenticateManagement(id []byte, token []byte) (Caller, bool) {
	return e.access.AuthenticateManagement(id, token)
}

// BeginSecondFactor returns the setup data for an authenticator app, or removes the second factor
// and returns nil. Setup takes effect with ConfirmSecondFactor.
func (e *Engine) BeginSecondFactor(ctx context.Context, c Call, req *wire.StaffFactorBegin) (*wire.StaffFactor, error) {
	return e.access.BeginSecondFactor(ctx, c, req)
}

// ChangeSigningKey revokes all bearer tokens; API keys can obtain new ones. Use it after a leak of
// the data directory, a backup or cluster.secret.
func (e *Engine) ChangeSigningKey(ctx context.Context) error { return e.access.ChangeSigningKey(ctx) }

// SetStaffLanguage stores the caller's console language for use in emails.
func (e *Engine) SetStaffLanguage(ctx context.Context, c Call, req *wire.StaffLanguage) error {
	return e.access.SetStaffLanguage(ctx, c, req)
}

// ChangeStaffPassword changes the caller's password and revokes their other sessions.
func (e *Engine) ChangeStaffPassword(ctx context.Context, c Call, req *wire.StaffPassword) error {
	return e.access.ChangeStaffPassword(ctx, c, req)
}

// ConfirmSecondFactor enables the second factor and returns the backup codes, which are shown only
// once.
func (e *Engine) ConfirmSecondFactor(ctx context.Context, c Call, req *wire.StaffFactorConfirm) (*wire.StaffBackupCodes, error) {
	return e.access.ConfirmSecondFactor(ctx, c, req)
}

// CreateKey creates an API key, or a public key for the role CLIENT. Only this response contains
// the secret.
func (e *Engine) CreateKey(ctx context.Context, c Call, req *wire.APIKeyCreate) (*wire.APIKey, error) {
	return e.access.CreateKey(ctx, c, req)
}

// CreateProject creates a project and its first ADMIN key. Only this response contains the secret.
func (e *Engine) CreateProject(ctx context.Context, c Call, req *wire.ManagedProjectPut) (*wire.ManagedProject, error) {
	return e.access.CreateProject(ctx, c, req)
}

// CustomerToken creates a token that identifies a customer in public-key requests. The shop's
// server calls it after authenticating the customer.
func (e *Engine) CustomerToken(ctx context.Context, c Call, ref string, req *wire.CustomerTokenCreate) (*wire.CustomerToken, error) {
	return e.access.CustomerToken(ctx, c, ref, req)
}

// DeleteMail deletes an email, canceling it if still queued.
func (e *Engine) DeleteMail(ctx context.Context, c Call, id string) error {
	return e.access.DeleteMail(ctx, c, id)
}

// DeleteMailText deletes a custom email template, restoring the built-in one if the language has
// one.
func (e *Engine) DeleteMailText(ctx context.Context, c Call, ref string) error {
	return e.access.DeleteMailText(ctx, c, ref)
}

// DeleteSavedFilter deletes a filter. Owners and admins may delete other members' shared filters.
func (e *Engine) DeleteSavedFilter(ctx context.Context, c Call, id string) error {
	return e.access.DeleteSavedFilter(ctx, c, id)
}

// DeleteStaff deletes a member with all sessions.
func (e *Engine) DeleteStaff(ctx context.Context, c Call, id string) error {
	return e.access.DeleteStaff(ctx, c, id)
}

// Denied records an authentication failure for appID, or an authorization failure for caller, that
// occurred outside the engine. It does not retain appID.
func (e *Engine) Denied(appID []byte, caller Caller) { e.access.Denied(appID, caller) }

// EndStaffSession revokes one of the caller's sessions.
func (e *Engine) EndStaffSession(ctx context.Context, c Call, id string) error {
	return e.access.EndStaffSession(ctx, c, id)
}

// EnterStaff starts a session for an identity that the caller has verified, creating the member if
// needed. The provider's role applies, except that the last owner is never demoted.
func (e *Engine) EnterStaff(ctx context.Context, c Call, from Visitor, identity *Identity) (*Entry, error) {
	return e.access.EnterStaff(ctx, c, from, identity)
}

// FilteredKeys lists the keys that match filters, which has the syntax used in Page.
func (e *Engine) FilteredKeys(ctx context.Context, c Call, filters string) (*wire.List[wire.APIKey], error) {
	return e.access.FilteredKeys(ctx, c, filters)
}

// FirstStaffLink returns a setup link token for the first owner, if no user can sign in yet.
func (e *Engine) FirstStaffLink(ctx context.Context) (token string, err error) {
	return e.access.FirstStaffLink(ctx)
}

// ForgetGuesser lifts a brute-force block.
func (e *Engine) ForgetGuesser(ctx context.Context, c Call, id string) error {
	return e.access.ForgetGuesser(ctx, c, id)
}

// Guessers lists clients that tried invalid codes through public keys, most failures first.
func (e *Engine) Guessers(ctx context.Context, c Call) (*wire.List[wire.Guesser], error) {
	return e.access.Guessers(ctx, c)
}

// InProject returns the caller scoped to another project, if permitted.
func (e *Engine) InProject(c Caller, ref string) (Caller, bool) { return e.access.InProject(c, ref) }

// InviteManagedUser invites a team member, with one role across all projects.
func (e *Engine) InviteManagedUser(ctx context.Context, c Call, req *wire.ManagedUserInvite) error {
	return e.access.InviteManagedUser(ctx, c, req)
}

// InviteStaff creates a team member and returns a link for setting their password.
func (e *Engine) InviteStaff(ctx context.Context, c Call, req *wire.StaffMemberCreate) (*wire.StaffLink, error) {
	return e.access.InviteStaff(ctx, c, req)
}

// Keys lists the project's keys, revoked ones too.
func (e *Engine) Keys(ctx context.Context, c Call) (*wire.List[wire.APIKey], error) {
	return e.access.Keys(ctx, c)
}

// LinkStaff creates a new link for a team member who lost their invitation or password.
func (e *Engine) LinkStaff(ctx context.Context, c Call, id string) (*wire.StaffLink, error) {
	return e.access.LinkStaff(ctx, c, id)
}

// MailTexts lists a project's email templates in every available language.
func (e *Engine) MailTexts(ctx context.Context, c Call) (*wire.List[wire.MailText], error) {
	return e.access.MailTexts(ctx, c)
}

// Mails lists queued and abandoned emails, newest first. Demo email content includes credentials,
// so reading it requires permission to manage the team.
func (e *Engine) Mails(ctx context.Context, c Call) (*wire.List[wire.Mail], error) {
	return e.access.Mails(ctx, c)
}

// ManagedProject reads the caller's project.
func (e *Engine) ManagedProject(ctx context.Context, c Call) (*wire.ManagedProject, error) {
	return e.access.ManagedProject(ctx, c)
}

// ManagedStacking returns the project's stacking rules.
func (e *Engine) ManagedStacking(ctx context.Context, c Call) (*wire.ManagedStacking, error) {
	return e.access.ManagedStacking(ctx, c)
}

// ManagedUser reads a member by id or e-mail address.
func (e *Engine) ManagedUser(ctx context.Context, c Call, ref string) (*wire.ManagedUser, error) {
	return e.access.ManagedUser(ctx, c, ref)
}

// ManagedUsers lists the team.
func (e *Engine) ManagedUsers(ctx context.Context, c Call) (*wire.List[wire.ManagedUser], error) {
	return e.access.ManagedUsers(ctx, c)
}

// MayDeny returns an error if this node's catalog may be too stale to reject an unknown key. Call
// it after Authenticate, which tries to catch up.
func (e *Engine) MayDeny() error { return e.access.MayDeny() }

// OAuthToken exchanges an app id and token for a bearer token.
func (e *Engine) OAuthToken(appID []byte, token []byte) (wire.OAuthToken, error) {
	return e.access.OAuthToken(appID, token)
}

// OpensFrom reports whether a Bound caller's IP allowlist includes addr.
func (e *Engine) OpensFrom(c Caller, addr netip.Addr) bool { return e.access.OpensFrom(c, addr) }

// Project reads the caller's project.
func (e *Engine) Project(ctx context.Context, c Call) (*wire.Project, error) {
	return e.access.Project(ctx, c)
}

// Projects lists the projects that the caller can access.
func (e *Engine) Projects(ctx context.Context, c Call) (*wire.List[wire.ManagedProject], error) {
	return e.access.Projects(ctx, c)
}

// PublicAddress returns the public URL of path, as used in emails.
func (e *Engine) PublicAddress(path string) string { return e.access.PublicAddress(path) }

// PutMailText sets a custom email template. ref has the form name.language.
func (e *Engine) PutMailText(ctx context.Context, c Call, ref string, req *wire.MailTextPut) (*wire.MailText, error) {
	return e.access.PutMailText(ctx, c, ref, req)
}

// PutSavedFilter saves a filter, replacing any with the same list and name.
func (e *Engine) PutSavedFilter(ctx context.Context, c Call, req *wire.SavedFilterPut) (*wire.SavedFilter, error) {
	return e.access.PutSavedFilter(ctx, c, req)
}

// RedemptionRefused counts a redemption rejected with the given error key before it reached the
// engine.
func (e *Engine) RedemptionRefused(key string) { e.access.RedemptionRefused(key) }

// ResetStaffPassword emails a password reset link without revealing whether the account exists.
func (e *Engine) ResetStaffPassword(ctx context.Context, c Call, from Visitor, req *wire.StaffReset) error {
	return e.access.ResetStaffPassword(ctx, c, from, req)
}

// RevokeKey permanently revokes a key; no later request with it succeeds (P7). A project's last
// non-expiring admin key cannot be revoked.
func (e *Engine) RevokeKey(ctx context.Context, c Call, id string) error {
	return e.access.RevokeKey(ctx, c, id)
}

// RotateKey issues a new secret. The previous one stays valid until the next rotation, so clients
// can switch without downtime.
func (e *Engine) RotateKey(ctx context.Context, c Call, id string) (*wire.APIKey, error) {
	return e.access.RotateKey(ctx, c, id)
}

// SavedFilters lists the project's filters visible to the caller, their own first.
func (e *Engine) SavedFilters(ctx context.Context, c Call, project string) (*wire.List[wire.SavedFilter], error) {
	return e.access.SavedFilters(ctx, c, project)
}

// SendMail durably queues an email; delivery failures appear in the email list. Callers must rate
// limit unauthenticated use.
func (e *Engine) SendMail(ctx context.Context, c *Call, m *Mail) error {
	return e.access.SendMail(ctx, c, m)
}

// SendsMail reports whether email is available. Features that need it should be hidden otherwise.
func (e *Engine) SendsMail() bool { return e.access.SendsMail() }

// ServesAt sets the public URL to use if Config.PublicURL is empty.
func (e *Engine) ServesAt(url string) { e.access.ServesAt(url) }

// SignIn verifies a member's credentials and starts a session.
func (e *Engine) SignIn(ctx context.Context, c Call, from Visitor, req *wire.StaffSignIn) (*Entry, error) {
	return e.access.SignIn(ctx, c, from, req)
}

// SignOut revokes the caller's session.
func (e *Engine) SignOut(ctx context.Context, c Call) error { return e.access.SignOut(ctx, c) }

// StaffCaller returns the caller for a session token. Its staff.Role permissions must be checked
// before calling methods with it.
func (e *Engine) StaffCaller(token []byte) (Caller, bool) { return e.access.StaffCaller(token) }

// StaffLink lets an operator regain access. It returns a sign-in link for a team member or, with
// create, a new owner.
func (e *Engine) StaffLink(ctx context.Context, email string, create bool) (*wire.StaffLink, error) {
	return e.access.StaffLink(ctx, email, create)
}

// StaffMembers lists the team.
func (e *Engine) StaffMembers(ctx context.Context, c Call) (*wire.List[wire.StaffMember], error) {
	return e.access.StaffMembers(ctx, c)
}

// StaffSession returns the caller's session.
func (e *Engine) StaffSession(ctx context.Context, c Call) (*wire.StaffSession, error) {
	return e.access.StaffSession(ctx, c)
}

// StaffSessions lists the caller's sessions, newest first.
func (e *Engine) StaffSessions(ctx context.Context, c Call) (*wire.List[wire.StaffSession], error) {
	return e.access.StaffSessions(ctx, c)
}

// UpdateManagedProject changes the caller's project.
func (e *Engine) UpdateManagedProject(ctx context.Context, c Call, req *wire.ManagedProjectPut) (*wire.ManagedProject, error) {
	return e.access.UpdateManagedProject(ctx, c, req)
}

// UpdateManagedStacking updates the stacking rules. A nil req restores the defaults.
func (e *Engine) UpdateManagedStacking(ctx context.Context, c Call, req *wire.StackingRulesUpdate) (*wire.ManagedStacking, error) {
	return e.access.UpdateManagedStacking(ctx, c, req)
}

// UpdateManagedUser gives a member another role.
func (e *Engine) UpdateManagedUser(ctx context.Context, c Call, ref string, req *wire.ManagedUserPut) (*wire.ManagedUser, error) {
	return e.access.UpdateManagedUser(ctx, c, ref, req)
}

// UpdateProject updates the project's settings. They apply to redemptions once it returns.
func (e *Engine) UpdateProject(ctx context.Context, c Call, req *wire.ProjectUpdate) (*wire.Project, error) {
	return e.access.UpdateProject(ctx, c, req)
}

// UpdateStaff updates a team member. Changing their role or disabling them revokes their sessions.
func (e *Engine) UpdateStaff(ctx context.Context, c Call, id string, req *wire.StaffMemberUpdate) (*wire.StaffMember, error) {
	return e.access.UpdateStaff(ctx, c, id, req)
}

// UseMailer replaces the mailer set by Config.Mail. In-flight emails use the previous one.
func (e *Engine) UseMailer(m Mailer) { e.access.UseMailer(m) }

// UseStaffLink sets a password through a single-use link and starts a session. Without a password,
// it only identifies the link's user.
func (e *Engine) UseStaffLink(ctx context.Context, c Call, from Visitor, req *wire.StaffLinkUse) (*Entry, error) {
	return e.access.UseStaffLink(ctx, c, from, req)
}

// IntrospectToken reports whether a bearer token is active. Tokens of other API keys are reported
// as inactive.
func (e *Engine) IntrospectToken(ctx context.Context, c Call, token string) (*wire.OAuthTokenState, error) {
	return e.access.IntrospectToken(ctx, c, token)
}

// RevokeToken revokes a bearer token of the caller's key. An invalid token is not an error.
func (e *Engine) RevokeToken(ctx context.Context, c Call, token string) error {
	return e.access.RevokeToken(ctx, c, token)
}
