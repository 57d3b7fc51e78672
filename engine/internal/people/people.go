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

// People does for one engine what the package promises.
type People struct {
	core    *core.Core
	node    *node.Node
	offers  *offers.Offers
	handout *handout.Handout

	// Track keeps an event of a customer.
	Track func(ctx context.Context, c core.Call, req *wire.CustomEvent) (*wire.CustomEventAnswer, error)
	// Export begins a file.
	Export func(ctx context.Context, c core.Call, req *wire.ExportCreate) (*wire.Export, error)
	// Program is what the member with a card gets for her points.
	Program func(ctx context.Context, c *core.Call, card *shard.CodeView) (*wire.WalletProgram, error)
	// CardRecipient returns the current email address for a sold gift card, or "" if the card must
	// not be mailed. See mailBody.card for the format of card.
	CardRecipient func(ctx context.Context, project uint32, card string) (string, error)

	guesses    *guesses  // of codes, with public keys
	publicActs actCounts // of public keys
	gossip     *gossip   // of both, for other nodes; nil on a node that is alone
	Attempts   *attempts

	signIns       *signInGuard
	staffMembers  core.DocumentCache[staffBody]
	staffSessions core.DocumentCache[sessionBody]
	keyUses       keyUses
	mailQueue     mailQueue
	lateMails     chan *lateMail
	portalEnds    core.DocumentCache[portalEndsBody]
	requests      core.DocumentCache[requestBody]
	repeater      atomic.Pointer[Repeater] // nil until there is a server
}

// New returns it for what is on offer. by is nil without a mail server; shown keeps mails for the console.
func New(c *core.Core, n *node.Node, o *offers.Offers, h *handout.Handout, by Mailer, shown bool) *People {
	e := &People{core: c, node: n, offers: o, handout: h, Attempts: newAttempts(c.Registerer),
		guesses: newGuesses(c.Registerer, c.Log, c.Clock.UnixMilli), signIns: newSignInGuard(c.Clock.UnixMilli),
		lateMails: make(chan *lateMail, lateMailsMax)}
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
