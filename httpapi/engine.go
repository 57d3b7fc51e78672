package httpapi

import (
	"context"
	"io"
	"net/netip"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// Engine is the subset of *engine.Engine that the server uses. Methods must be safe for concurrent
// use. Errors other than *wire.Error become internal_error. Requests are pooled, so implementations
// must not retain them or their strings.
type Engine interface {
	authenticator
	manager
	redeemer
	voucherService
	campaignService
	ruleService
	promotionService
	customerService
	exporter
	catalogService
	publisher
	loyaltyService
	referralService
	orderService
	observer
	declineService
	keyService
	webhookService
	sinkService
	sourceService
	automationService
	pinService
	liabilityService
	branchService
	historyService
	staffService
	approvalService
	portalService
	shopperServer
	operations
}

type authenticator interface {
	// Authenticate and AuthenticateBearer must not retain their arguments.
	Authenticate(appID, token []byte) (engine.Caller, bool)
	AuthenticateBearer(token []byte) (engine.Caller, bool)
	// MayDeny returns an error if credentials unknown to this node might still be valid.
	MayDeny() error
	// OpensFrom reports whether a Bound caller may connect from addr.
	OpensFrom(c engine.Caller, addr netip.Addr) bool
	OAuthToken(appID, token []byte, scope string) (wire.OAuthToken, error)
	RevokeToken(ctx context.Context, c engine.Call, token string) error
	IntrospectToken(ctx context.Context, c engine.Call, token string) (*wire.OAuthTokenState, error)
	// Denied records an authentication failure (appID) or authorization failure (caller).
	Denied(appID []byte, caller engine.Caller)
}

type redeemer interface {
	// RedemptionRefused counts, by error key, a redemption rejected before it reached the engine.
	RedemptionRefused(key string)
	Redeem(ctx context.Context, c engine.Call, req *wire.RedeemRequest, out *wire.RedeemResponse) error
	// RedeemLater is an asynchronous Redeem. If pending, the engine owns req and out until it
	// delivers the result.
	RedeemLater(ctx context.Context, c engine.Call, req *wire.RedeemRequest, out *wire.RedeemResponse, to engine.Answered) (pending bool, err error)
	// BeginWave is called before several requests that were read together.
	BeginWave() engine.Wave
	RedeemBatch(ctx context.Context, c engine.Call, req *wire.BatchRequest, out *wire.BatchResponse) error
	Validate(ctx context.Context, c engine.Call, req *wire.RedeemRequest, out *wire.ValidationResponse) error
	ValidateVoucher(ctx context.Context, c engine.Call, code string, req *wire.RedeemRequest) (*wire.VoucherValidation, error)
	Explain(ctx context.Context, c engine.Call, req *wire.ExplainRequest) (*wire.ExplainResponse, error)
	Prospect(ctx context.Context, c engine.Call, id, customer string) (*wire.ExplainedRedeemable, error)
	Rollback(ctx context.Context, c engine.Call, redemptionID string, req *wire.RollbackRequest) (*wire.Rollback, error)
	// Rollbacks rolls back all redemptions of a stack, by the id of its parent, or a single
	// redemption.
	Rollbacks(ctx context.Context, c engine.Call, redemptionID string, req *wire.RollbackRequest) (*wire.RollbacksResponse, error)
	// ChangeOrder changes an order that codes were redeemed on.
	ChangeOrder(ctx context.Context, c engine.Call, ref string, req *wire.OrderChange, out *wire.RedeemResponse) error
	BeyondLimit(ctx context.Context, c engine.Call, q engine.BeyondLimitQuery) (*wire.List[wire.BeyondLimit], error)
	UpdateBeyondLimit(ctx context.Context, c engine.Call, id string, req *wire.BeyondLimitUpdate) (*wire.BeyondLimit, error)
	// Return records returned items. The order's codes stay redeemed.
	Return(ctx context.Context, c engine.Call, redemptionID string, req *wire.ReturnRequest) (*wire.Return, error)
	Find(ctx context.Context, c engine.Call, text string) (*wire.List[wire.Found], error)
	Redemption(ctx context.Context, c engine.Call, id string) (*wire.RedemptionEntry, error)
	Redemptions(ctx context.Context, c engine.Call, q engine.RedemptionQuery) (*wire.List[wire.RedemptionEntry], error)
	VoucherRedemptions(ctx context.Context, c engine.Call, code string, p engine.Page) (*wire.List[wire.RedemptionEntry], error)
}

type voucherService interface {
	// CreateVoucher generates a code if code is empty.
	CreateVoucher(ctx context.Context, c engine.Call, code string, req *wire.VoucherCreate) (*wire.Voucher, error)
	Voucher(ctx context.Context, c engine.Call, codeOrID string) (*wire.Voucher, error)
	UpdateVoucher(ctx context.Context, c engine.Call, code string, req *wire.VoucherUpdate) (*wire.Voucher, error)
	DeleteVoucher(ctx context.Context, c engine.Call, code string) error
	Vouchers(ctx context.Context, c engine.Call, q engine.VoucherQuery) (*wire.List[wire.Voucher], error)
	SetVoucherEnabled(ctx context.Context, c engine.Call, code string, on bool) (*wire.Voucher, error)
	// ReleaseSession succeeds even if the session has no reservation on the voucher.
	ReleaseSession(ctx context.Context, c engine.Call, code, session string) error
	EndSession(ctx context.Context, c engine.Call, session string) error
	ChangeBalance(ctx context.Context, c engine.Call, code string, req *wire.BalanceChange) (*wire.BalanceResponse, error)
	// Timeline lists the events of a voucher.
	Timeline(ctx context.Context, c engine.Call, code string, p engine.Page) (*wire.List[wire.Event], error)
	Transactions(ctx context.Context, c engine.Call, code string, p engine.Page) (*wire.List[wire.Transaction], error)
	CampaignTransactions(ctx context.Context, c engine.Call, campaign string, p engine.Page) (*wire.List[wire.Transaction], error)
	// Liability returns the balances owed on gift cards.
	Liability(ctx context.Context, c engine.Call, q engine.LiabilityQuery) (*wire.Liability, error)
}

type exporter interface {
	CreateExport(ctx context.Context, c engine.Call, req *wire.ExportCreate) (*wire.Export, error)
	// ExportTransactions exports a code's ledger, or a campaign's if code is empty.
	ExportTransactions(ctx context.Context, c engine.Call, code, campaign string, req *wire.ExportCreate) (*wire.Export, error)
	Export(ctx context.Context, c engine.Call, id string) (*wire.Export, error)
	Exports(ctx context.Context, c engine.Call, p engine.Page) (*wire.List[wire.Export], error)
	DeleteExport(ctx context.Context, c engine.Call, id string) error
	ExportFile(ctx context.Context, c engine.Call, id string) (*engine.ExportFile, error)
	// ExportLink authenticates the token of a download link.
	ExportLink(id, token string) (engine.Caller, bool)
}

type campaignService interface {
	CreateCampaign(ctx context.Context, c engine.Call, req *wire.CampaignCreate) (*wire.Campaign, error)
	Campaign(ctx context.Context, c engine.Call, nameOrID string) (*wire.Campaign, error)
	UpdateCampaign(ctx context.Context, c engine.Call, nameOrID string, req *wire.CampaignUpdate) (*wire.Campaign, error)
	DeleteCampaign(ctx context.Context, c engine.Call, nameOrID string) (*wire.Accepted, error)
	Campaigns(ctx context.Context, c engine.Call, q engine.CampaignQuery) (*wire.List[wire.Campaign], error)
	SetCampaignEnabled(ctx context.Context, c engine.Call, nameOrID string, on bool) (*wire.Campaign, error)
	CampaignSummary(ctx context.Context, c engine.Call, nameOrID string) (*wire.CampaignSummary, error)
	CampaignTotals(ctx context.Context, c engine.Call, nameOrID string) (*wire.CampaignTotals, error)
	CampaignLive(ctx context.Context, c engine.Call, nameOrID string) (*wire.CampaignLive, error)
	CampaignOverview(ctx context.Context, c engine.Call, q engine.OverviewQuery) (*wire.CampaignOverview, error)
	WeekOverview(ctx context.Context, c engine.Call) (*wire.WeekOverview, error)
	CampaignReport(ctx context.Context, c engine.Call, nameOrID string, q engine.ReportQuery) (*wire.CampaignReport, error)
	Preflight(ctx context.Context, c engine.Call, nameOrID string, req *wire.PreflightRequest) (*wire.Preflight, error)
	AddVoucher(ctx context.Context, c engine.Call, campaign, code string, req *wire.VoucherCreate) (*wire.Voucher, error)
	Generate(ctx context.Context, c engine.Call, campaign string, count int64, req *wire.GenerateRequest) (*wire.Accepted, error)
	// ImportFile reads all of body before accepting; after a read error nothing is imported. An
	// empty campaign means standalone vouchers.
	ImportFile(ctx context.Context, c engine.Call, req *engine.ImportRequest, body io.Reader) (*wire.Accepted, *wire.ImportReport, error)
	// ImportRows imports a file in which each row upserts an object of the given kind.
	ImportRows(ctx context.Context, c engine.Call, kind string, format engine.ImportFormat, body io.Reader) (*wire.Accepted, error)
	// TryRows is a dry run of ImportRows.
	TryRows(ctx context.Context, c engine.Call, kind string, format engine.ImportFormat, body io.Reader) (*wire.ImportReport, error)
	ImportAnswers(ctx context.Context, c engine.Call, page engine.Page) (*wire.List[wire.ImportAnswer], error)
	DeleteImportAnswer(ctx context.Context, c engine.Call, id string) error
	PreviewMatching(ctx context.Context, c engine.Call, req *wire.MatchingChange) (*wire.MatchingPreview, error)
	ChangeMatching(ctx context.Context, c engine.Call, req *wire.MatchingChange) (*wire.Accepted, error)
	ChangeMetadata(ctx context.Context, c engine.Call, kind string, req *wire.MetadataChange) (*wire.Accepted, error)
	// ExportCSV writes the campaign's codes to w as it reads them.
	ExportCSV(ctx context.Context, c engine.Call, campaign string, w io.Writer) error
}

type ruleService interface {
	CreateValidationRule(ctx context.Context, c engine.Call, req *wire.ValidationRuleCreate) (*wire.ValidationRule, error)
	ValidationRule(ctx context.Context, c engine.Call, id string) (*wire.ValidationRule, error)
	UpdateValidationRule(ctx context.Context, c engine.Call, id string, req *wire.ValidationRuleUpdate) (*wire.ValidationRule, error)
	DeleteValidationRule(ctx context.Context, c engine.Call, id string) error
	ValidationRules(ctx context.Context, c engine.Call, p engine.Page) (*wire.List[wire.ValidationRule], error)
	AssignValidationRule(ctx context.Context, c engine.Call, id string, req *wire.ValidationRuleAssign) (*wire.RuleAssignment, error)
	UnassignValidationRule(ctx context.Context, c engine.Call, id, assignment string) error
	TestValidationRule(ctx context.Context, c engine.Call, id string, req *wire.ValidationRuleTest) (*wire.ValidationRuleTested, error)
	RuleAssignments(ctx context.Context, c engine.Call, q engine.AssignmentQuery) (*wire.List[wire.RuleAssignment], error)
	ValidationRuleAssignments(ctx context.Context, c engine.Call, id string, p engine.Page) (*wire.List[wire.RuleAssignment], error)
}

type promotionService interface {
	CreatePromotionTier(ctx context.Context, c engine.Call, campaign string, req *wire.PromotionTierCreate) (*wire.PromotionTier, error)
	PromotionTier(ctx context.Context, c engine.Call, id string) (*wire.PromotionTier, error)
	UpdatePromotionTier(ctx context.Context, c engine.Call, id string, req *wire.PromotionTierUpdate) (*wire.PromotionTier, error)
	SetPromotionTierEnabled(ctx context.Context, c engine.Call, id string, on bool) (*wire.PromotionTier, error)
	DeletePromotionTier(ctx context.Context, c engine.Call, id string) error
	PromotionTiers(ctx context.Context, c engine.Call, q engine.TierQuery) (*wire.List[wire.PromotionTier], error)
	CampaignTiers(ctx context.Context, c engine.Call, campaign string) (*wire.List[wire.PromotionTier], error)
	CreatePromotionStack(ctx context.Context, c engine.Call, campaign string, req *wire.PromotionStackCreate) (*wire.PromotionStack, error)
	PromotionStack(ctx context.Context, c engine.Call, campaign, id string) (*wire.PromotionStack, error)
	UpdatePromotionStack(ctx context.Context, c engine.Call, campaign, id string, req *wire.PromotionStackUpdate) (*wire.PromotionStack, error)
	DeletePromotionStack(ctx context.Context, c engine.Call, campaign, id string) error
	PromotionStacks(ctx context.Context, c engine.Call, p engine.Page) (*wire.List[wire.PromotionStack], error)
	CampaignStacks(ctx context.Context, c engine.Call, campaign string) (*wire.List[wire.PromotionStack], error)
	Qualify(ctx context.Context, c engine.Call, req *wire.QualificationRequest) (*wire.Qualification, error)
	ValidatePromotions(ctx context.Context, c engine.Call, req *wire.RedeemRequest) (*wire.PromotionValidation, error)
	ValidateTier(ctx context.Context, c engine.Call, id string, req *wire.RedeemRequest) (*wire.TierValidation, error)
}

type customerService interface {
	PutCustomer(ctx context.Context, c engine.Call, req *wire.Customer) (*wire.CustomerAnswer, error)
	Customer(ctx context.Context, c engine.Call, idOrSource string) (*wire.CustomerAnswer, error)
	UpdateCustomer(ctx context.Context, c engine.Call, idOrSource string, req *wire.CustomerUpdate) (*wire.CustomerAnswer, error)
	DeleteCustomer(ctx context.Context, c engine.Call, idOrSource string) error
	DeleteCustomerPermanently(ctx context.Context, c engine.Call, idOrSource string) (*wire.PermanentDeletion, error)
	Consents(ctx context.Context, c engine.Call) (*wire.Consents, error)
	UpdateConsents(ctx context.Context, c engine.Call, idOrSource string, input map[string]bool) error
	MergeCustomers(ctx context.Context, c engine.Call, idOrSource string, req *wire.CustomerMerge) (*wire.CustomerAnswer, error)
	Customers(ctx context.Context, c engine.Call, q engine.CustomerQuery) (*wire.List[wire.CustomerAnswer], error)
}

// catalogService manages the objects that offers reference. A Put with an empty reference upserts by
// the IDs in the request.
type catalogService interface {
	PutProduct(ctx context.Context, c engine.Call, idOrSource string, req *wire.ProductPut) (*wire.Product, error)
	Product(ctx context.Context, c engine.Call, idOrSource string) (*wire.Product, error)
	Products(ctx context.Context, c engine.Call, p engine.Page) (*wire.List[wire.Product], error)
	DeleteProduct(ctx context.Context, c engine.Call, idOrSource string) error
	PutSKU(ctx context.Context, c engine.Call, product, idOrSource string, req *wire.SKUPut) (*wire.SKU, error)
	SKU(ctx context.Context, c engine.Call, idOrSource string) (*wire.SKU, error)
	SKUs(ctx context.Context, c engine.Call, product string, p engine.Page) (*wire.List[wire.SKU], error)
	DeleteSKU(ctx context.Context, c engine.Call, product, idOrSource string) error
	CreateProductCollection(ctx context.Context, c engine.Call, req *wire.ProductCollectionCreate) (*wire.ProductCollection, error)
	UpdateProductCollection(ctx context.Context, c engine.Call, ref string, req *wire.ProductCollectionUpdate) (*wire.ProductCollection, error)
	ProductCollection(ctx context.Context, c engine.Call, idOrName string) (*wire.ProductCollection, error)
	ProductCollections(ctx context.Context, c engine.Call, p engine.Page) (*wire.List[wire.ProductCollection], error)
	CollectionProducts(ctx context.Context, c engine.Call, idOrName string, p engine.Page) (*wire.List[wire.CollectionProduct], error)
	DeleteProductCollection(ctx context.Context, c engine.Call, idOrName string) error
	CreateSegment(ctx context.Context, c engine.Call, req *wire.SegmentCreate) (*wire.Segment, error)
	Segment(ctx context.Context, c engine.Call, idOrName string) (*wire.Segment, error)
	Segments(ctx context.Context, c engine.Call, p engine.Page) (*wire.List[wire.Segment], error)
	CustomerSegments(ctx context.Context, c engine.Call, customer string) (*wire.List[wire.SegmentName], error)
	DeleteSegment(ctx context.Context, c engine.Call, idOrName string) error
	PutCategory(ctx context.Context, c engine.Call, idOrName string, req *wire.CategoryPut) (*wire.Category, error)
	Category(ctx context.Context, c engine.Call, idOrName string) (*wire.Category, error)
	Categories(ctx context.Context, c engine.Call, p engine.Page) (*wire.List[wire.Category], error)
	DeleteCategory(ctx context.Context, c engine.Call, idOrName string) error
	// OwnProject fails unless the caller's key belongs to project.
	OwnProject(ctx context.Context, c engine.Call, project string) error
	PutMetadataSchema(ctx context.Context, c engine.Call, idOrObject string, req *wire.MetadataSchemaPut) (*wire.MetadataSchema, error)
	MetadataSchema(ctx context.Context, c engine.Call, idOrObject string) (*wire.MetadataSchema, error)
	// MetadataSchemas lists schemas under the key dataRef.
	MetadataSchemas(ctx context.Context, c engine.Call, dataRef, filters string) (*wire.List[wire.MetadataSchema], error)
	DeleteMetadataSchema(ctx context.Context, c engine.Call, idOrObject string) error
}

type publisher interface {
	// Publish assigns codes to a customer.
	Publish(ctx context.Context, c engine.Call, req *wire.PublicationCreate) (*wire.Publication, error)
	Publications(ctx context.Context, c engine.Call, q engine.PublicationQuery) (*wire.List[wire.Publication], error)
	// Redeemables lists a customer's codes.
	Redeemables(ctx context.Context, c engine.Call, idOrSource string, q engine.WalletQuery) (*wire.List[wire.HeldRedeemable], error)
	Activities(ctx context.Context, c engine.Call, idOrSource string, q engine.ActivityQuery) (*wire.List[wire.Event], error)
}

type orderService interface {
	PutOrder(ctx context.Context, c engine.Call, req *wire.OrderPut) (*wire.OrderCalculated, error)
	Order(ctx context.Context, c engine.Call, idOrSource string) (*wire.OrderCalculated, error)
	UpdateOrder(ctx context.Context, c engine.Call, idOrSource string, req *wire.OrderPut) (*wire.OrderCalculated, error)
	Orders(ctx context.Context, c engine.Call, q engine.OrderQuery) (*wire.List[wire.OrderCalculated], error)
	SetEarlierOrders(ctx context.Context, c engine.Call, customer string, req *wire.EarlierOrders) (*wire.CustomerAnswer, error)
	TrackEvent(ctx context.Context, c engine.Call, req *wire.CustomEvent) (*wire.CustomEventAnswer, error)
}

type observer interface {
	// DataAge returns the estimated age of a stale read, if known.
	DataAge() (time.Duration, bool)
	// Zone is the time zone of the caller's project.
	Zone(c engine.Call) *time.Location
	// Defaults returns the name of the project's set of defaults.
	Defaults(c engine.Call) string
	AsyncAction(ctx context.Context, c engine.Call, id string) (*wire.AsyncAction, error)
	UndoJob(ctx context.Context, c engine.Call, id string) (*wire.Accepted, error)
	CancelJob(ctx context.Context, c engine.Call, id string) (*wire.AsyncAction, error)
	// RejectsCSV streams a job's rejected rows to w.
	RejectsCSV(ctx context.Context, c engine.Call, id string, w io.Writer) error
	AsyncActions(ctx context.Context, c engine.Call, p engine.Page) (*wire.List[wire.AsyncAction], error)
	Events(ctx context.Context, c engine.Call, cursor string, limit int) (*wire.List[wire.Event], error)
	// EventsFrom returns the cursor preceding all events at or after at.
	EventsFrom(ctx context.Context, c engine.Call, at wire.Time) (string, error)
	// EventsNow returns the cursor after everything that was acknowledged before the call.
	EventsNow(ctx context.Context, c engine.Call) (string, error)
	// FollowEvents delivers the events after cursor, or all events if it is empty, until ctx
	// ends or deliver returns an error. It calls deliver from one goroutine at a time.
	FollowEvents(ctx context.Context, c engine.Call, cursor string, deliver func(wire.Event) error) error
	// FollowTestEvents is like FollowEvents for test events sent on this node.
	FollowTestEvents(ctx context.Context, c engine.Call, deliver func(wire.Event) error) error
	SendTestEvent(ctx context.Context, c engine.Call, req *wire.TestEventSend) (*wire.TestEventSent, error)
}

type declineService interface {
	Refusals(ctx context.Context, c engine.Call, q engine.RefusalQuery) (*wire.List[wire.Refusal], error)
	RefusalCounts(ctx context.Context, c engine.Call, q engine.RefusalCountQuery) (*wire.RefusalCounts, error)
}

type keyService interface {
	Project(ctx context.Context, c engine.Call) (*wire.Project, error)
	UpdateProject(ctx context.Context, c engine.Call, req *wire.ProjectUpdate) (*wire.Project, error)
	CreateKey(ctx context.Context, c engine.Call, req *wire.APIKeyCreate) (*wire.APIKey, error)
	FilteredKeys(ctx context.Context, c engine.Call, filters string) (*wire.List[wire.APIKey], error)
	RotateKey(ctx context.Context, c engine.Call, id string) (*wire.APIKey, error)
	RevokeKey(ctx context.Context, c engine.Call, id string) error
}

// shopperServer serves public-key requests and manages brute-force protection.
type shopperServer interface {
	// AuthenticatePublic must not retain its arguments.
	AuthenticatePublic(appID, token []byte) (engine.Caller, bool)
	// OriginAllowed reports whether pages of an origin may use public keys of a project, or of
	// any project if it is 0.
	OriginAllowed(project uint32, origin []byte) bool
	// PublicOrigins returns the allowed origins of all projects.
	PublicOrigins() []string
	PublicValidate(ctx context.Context, c engine.Call, s engine.Shopper, req *wire.RedeemRequest, out *wire.ValidationResponse) error
	PublicValidateVoucher(ctx context.Context, c engine.Call, s engine.Shopper, code string, req *wire.RedeemRequest) (*wire.VoucherValidation, error)
	PublicRedeem(ctx context.Context, c engine.Call, s engine.Shopper, req *wire.RedeemRequest, out *wire.RedeemResponse) error
	// CustomerToken issues a token that identifies a customer in public-key requests.
	CustomerToken(ctx context.Context, c engine.Call, idOrSource string, req *wire.CustomerTokenCreate) (*wire.CustomerToken, error)
	PublicValidatePromotions(ctx context.Context, c engine.Call, s engine.Shopper, req *wire.RedeemRequest) (*wire.PromotionValidation, error)
	// PublicPublish assigns a campaign code to the token's customer.
	PublicPublish(ctx context.Context, c engine.Call, s engine.Shopper, campaign string, req *wire.PublicationCreate) (*wire.Publication, error)
	PublicQualify(ctx context.Context, c engine.Call, s engine.Shopper, req *wire.QualificationRequest) (*wire.Qualification, error)
	PublicPromotionTiers(ctx context.Context, c engine.Call, s engine.Shopper, p engine.Page) (*wire.List[wire.PromotionTier], error)
	PublicVouchers(ctx context.Context, c engine.Call, s engine.Shopper, q engine.VoucherQuery) (*wire.List[wire.Voucher], error)
	PublicConsents(ctx context.Context, c engine.Call, s engine.Shopper) (*wire.Consents, error)
	PublicUpdateConsents(ctx context.Context, c engine.Call, s engine.Shopper, customer string, input map[string]bool) error
	// PublicCustomer adds to the profile of the token's customer.
	PublicCustomer(ctx context.Context, c engine.Call, s engine.Shopper, req *wire.Customer) (*wire.CustomerAnswer, error)
	PublicTrack(ctx context.Context, c engine.Call, s engine.Shopper, req *wire.CustomEvent) (*wire.CustomEventAnswer, error)
	// Picture returns an asset's image. The ID alone grants access.
	Picture(id string) (image []byte, contentType string, err error)
	Guessers(ctx context.Context, c engine.Call) (*wire.List[wire.Guesser], error)
	ForgetGuesser(ctx context.Context, c engine.Call, id string) error
}

type operations interface {
	Status() engine.Status
	// Ready reports readiness, with reasons if not ready.
	Ready() (bool, []string)
	// RefusesChanges returns why writes are rejected, or "".
	RefusesChanges() string
	// Live reports liveness.
	Live() bool
	Backup(ctx context.Context, dir string) (engine.BackupInfo, error)
	// ClockStatus returns the state of the node's clock. AcceptClock accepts a clock that
	// jumped ahead, if at is the right time.
	ClockStatus() engine.ClockStatus
	AcceptClock(at wire.Time) (engine.ClockStatus, error)
	// ChangeSigningKey makes every bearer token invalid.
	ChangeSigningKey(ctx context.Context) error
	// ClusterStatus queries every node's status. SafeToStop fails if the node is still needed.
	ClusterStatus(ctx context.Context) (engine.ClusterStatus, error)
	SafeToStop(ctx context.Context, node string) error
	// ChangeCluster changes membership or leadership.
	ChangeCluster(ctx context.Context, change engine.ClusterChange) error
	// Digests compares state across nodes.
	Digests(ctx context.Context) ([]engine.GroupDigests, error)
	// OperatorKey creates an API key without requiring one.
	OperatorKey(ctx context.Context, req *wire.APIKeyCreate) (*wire.APIKey, error)
	// AuditRecords returns JSON audit entries after a sequence number.
	AuditRecords(ctx context.Context, after uint64) ([][]byte, error)
	// StaffLink returns a sign-in link for a team member, or for a new owner if create is set.
	StaffLink(ctx context.Context, email string, create bool) (*wire.StaffLink, error)
}
