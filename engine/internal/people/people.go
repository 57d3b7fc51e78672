package people

import (
	"context"
	"sync/atomic"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/handout"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// People is the access service of one engine.
type People struct {
	core    *core.Core
	node    *node.Node
	offers  *offers.Offers
	handout *handout.Service

	// Track records a custom event.
	Track func(ctx context.Context, c core.Call, req *wire.CustomEvent) (*wire.CustomEventAnswer, error)
	// Export starts an export.
	Export func(ctx context.Context, c core.Call, req *wire.ExportCreate) (*wire.Export, error)
	// Program returns the loyalty program as shown to a card's holder.
	Program func(ctx context.Context, c *core.Call, card *shard.CodeView) (*wire.WalletProgram, error)
	// CardRecipient returns the current email address for a sold gift card, or "" if the card must
	// not be mailed. See mailBody.card for the format of card.
	CardRecipient func(ctx context.Context, project uint32, card string) (string, error)

	guesses    *guesses
	publicActs actionLimiter
	gossip     *gossip // nil on a standalone node
	Attempts   *attempts

	signIns       *signInGuard
	staffMembers  core.DocumentCache[staffBody]
	staffSessions core.DocumentCache[sessionBody]
	keyUses       keyUses
	mailQueue     mailQueue
	deferredMails chan *deferredMail
	revocations   core.DocumentCache[revocationBucket]
	requests      core.DocumentCache[approvalRequest]
	repeater      atomic.Pointer[Repeater] // nil until there is a server
}

// New returns the service. The Mailer is nil without a mail server. If shown is set, emails appear
// in the console instead of being sent.
func New(c *core.Core, n *node.Node, o *offers.Offers, h *handout.Service, by Mailer, shown bool) *People {
	e := &People{core: c, node: n, offers: o, handout: h, Attempts: newAttempts(c.Registerer),
		guesses: newGuesses(c.Registerer, c.Log, c.Clock.UnixMilli), signIns: newSignInGuard(c.Clock.UnixMilli),
		deferredMails: make(chan *deferredMail, deferredMailsMax)}
	e.mailQueue.total, e.mailQueue.shown, e.mailQueue.kick = newMailsTotal(c.Registerer), shown, make(chan struct{}, 1)
	e.mailQueue.lag = newMailLag(c.Registerer)
	if by != nil {
		e.mailQueue.server.Store(&by)
	}
	if n.Nodes != nil {
		e.gossip = new(gossip)
		e.guesses.gossip, e.publicActs.gossip, e.signIns.gossip = e.gossip, e.gossip, e.gossip
	}
	n.SendsMail = e.SendsMail
	return e
}
