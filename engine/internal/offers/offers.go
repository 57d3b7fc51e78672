package offers

import (
	"context"
	"sync"
	"sync/atomic"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/refusals"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// Offers implements this package's operations for one engine.
type Offers struct {
	core  *core.Core
	node  *node.Node
	Above Hooks

	PublicURL string // base URL of code images; see engine.Config
	Views     *views.Views
	// same as Views, for Apply, which can run before they are open
	Follow     atomic.Pointer[views.Views]
	RefusalLog *refusals.Recorder
	Metrics    *metrics

	// Caches of decoded catalog objects.
	discounts    discountCache
	stacking     core.Decoded[catalog.Project, wire.StackingRules]
	schedules    scheduleCache
	tiers        tierCache
	offers       offerCache
	stacks       core.DocumentCache[stackBody]
	Rules        ruleCache
	terms        termsCache
	sets         setCache
	Schemas      schemaCache
	products     core.DocumentCache[productContent]
	Earnings     core.DocumentCache[EarningContent]
	Rewards      core.DocumentCache[RewardContent]
	LoyaltyTiers core.DocumentCache[LoyaltyTierContent]

	CodePools                                          codePools
	reservedCodes                                      core.DocumentCache[reservedCodesContent]
	Zones                                              zones
	checkouts, redemptions, evaluations, renderBuffers sync.Pool
	liveViews                                          liveViews
	codeSums                                           codeSums
	typos                                              typoDetector
	shopperLanguages                                   map[string]*shopperLanguage
	GiveBacks                                          pendingRollbacks
	RecentEdits                                        recentEdits
	ordersSupported                                    atomic.Bool // see ordersEnabled
	exclusives                                         exclusiveCampaigns
}

// New returns an Offers whose views and histories are not open yet.
func New(c *core.Core, n *node.Node, publicURL string) *Offers {
	e := &Offers{core: c, node: n, Above: defaultHooks, PublicURL: publicURL, Metrics: newMetrics(c.Registerer)}
	e.shopperLanguages = mergeLanguages(c.Languages)
	e.Rules.Most, e.sets.Most = rulesDecodedMax, setsDecodedMax
	c.AuthorizeChange, c.RequireApproval, c.FollowUps = e.AuthorizeCatalogGrant, e.checkCatalogApproval, append(c.FollowUps, e.resumeCampaignDeletes)
	n.KeepsJournal, n.BeforeErasing = e.GiveBacks.stuck, e.enableMetadataEncryption
	return e
}

var defaultHooks = Hooks{
	UnknownCode: func(*core.Call) {},
	Deciders:    func() int { return 0 },
	SentAgain:   func(*core.Call, *core.PendingChange) bool { return false },
	JobBegun:    func(context.Context, *core.Call, string) {},
	WrongGuess:  func(*core.Call, uint64) {},
	Goodwill: func(context.Context, *core.Call, *shard.CodeView, int64, string, core.Identity) (func(), error) {
		return func() {}, nil
	},
	DropMailsTo: func(uint32, coupon.ID) {},
	Generation: func(c *core.Call, _ *catalog.Project, _ *catalog.Campaign, _ int64, _ *wire.GenerateRequest) (*catalog.NewJob, error) {
		return nil, core.Fail(c, wire.KeyNotSupported, "Bulk code generation is not available")
	},
	WakeJobs:     func() {},
	SellsCards:   func(context.Context, uint32) error { return nil },
	EndCards:     func(context.Context, *ShopOrder) error { return nil },
	SpentOfCards: func(*ShopOrder, []shard.SoldCard, []int) (int64, error) { return 0, nil },

	RefundsCanceledCard: func(*shard.Record) (bool, error) { return false, nil },
	Debts:               func(context.Context, *core.ShardGroup, uint64) ([]wire.Debt, error) { return nil, nil },
}
