package shard

import (
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// This file gives each family of rules the tables that it needs. No rule gets the Set, from which
// views are opened, or the Shard.

func newUsageRules(t *tables.Set) *usageRules {
	return &usageRules{campaigns: &t.Campaigns, customers: &t.Customers, meters: &t.Meters, reservations: &t.Reservations, uses: &t.Uses}
}

func newConflictGuards(t *tables.Set) *conflictGuards {
	return &conflictGuards{conflicts: &t.Conflicts, customers: &t.Customers, journal: &t.Journal}
}

func newReuseRules(t *tables.Set) *reuseRules {
	return &reuseRules{clock: &t.Clock, journal: &t.Journal, reservations: &t.Reservations}
}

func newResidenceRules(t *tables.Set) *residenceRules {
	return &residenceRules{journal: &t.Journal, reservations: &t.Reservations}
}

func newDispatcher(t *tables.Set, slots tables.SlotRange) *dispatcher {
	// Rules that several families share.
	gate := &gate{slots: slots, clock: &t.Clock, journal: &t.Journal, receipts: &t.Receipts}
	recorder := &recorder{clock: &t.Clock, journal: &t.Journal, receipts: &t.Receipts}
	ledger := &cardLedger{recorder: recorder, clock: &t.Clock, campaigns: &t.Campaigns}
	excess := &excessRules{campaigns: &t.Campaigns, meters: &t.Meters}
	reviver := &reviver{tx: &t.Tx, budget: &t.Budget, codes: &t.Codes}
	usage, guards, reuse := newUsageRules(t), newConflictGuards(t), newReuseRules(t)

	// The command families.
	admin := &adminRules{
		gate: gate, recorder: recorder,
		clock: &t.Clock, budget: &t.Budget, campaigns: &t.Campaigns, journal: &t.Journal, receipts: &t.Receipts,
	}
	issuer := &issuer{
		gate: gate, recorder: recorder, reviver: reviver, reuse: reuse,
		tx: &t.Tx, clock: &t.Clock, budget: &t.Budget, campaigns: &t.Campaigns, codes: &t.Codes,
		jobs: &t.Jobs, journal: &t.Journal, receipts: &t.Receipts, uses: &t.Uses,
	}
	editor := &codeEditor{
		gate: gate, recorder: recorder, reviver: reviver, reuse: reuse,
		tx: &t.Tx, clock: &t.Clock, budget: &t.Budget, campaigns: &t.Campaigns, codes: &t.Codes, receipts: &t.Receipts,
	}
	cards := &cardRules{
		gate: gate, recorder: recorder, reviver: reviver, guards: guards, ledger: ledger, editor: editor,
		clock: &t.Clock, budget: &t.Budget, campaigns: &t.Campaigns, codes: &t.Codes, customers: &t.Customers,
		reservations: &t.Reservations,
	}
	profiles := &customerRules{gate: gate, recorder: recorder, budget: &t.Budget, customers: &t.Customers}
	publisher := &publisher{
		gate: gate, recorder: recorder, reviver: reviver, reuse: reuse, issuer: issuer,
		clock: &t.Clock, budget: &t.Budget, campaigns: &t.Campaigns, codes: &t.Codes, customers: &t.Customers,
		meters: &t.Meters, reservations: &t.Reservations,
	}
	sessions := &sessionRules{gate: gate, budget: &t.Budget, campaigns: &t.Campaigns, customers: &t.Customers, reservations: &t.Reservations}
	sales := &saleRules{gate: gate, recorder: recorder, guards: guards, excess: excess, budget: &t.Budget, campaigns: &t.Campaigns}
	keys := &keyRules{gate: gate, recorder: recorder, clock: &t.Clock, budget: &t.Budget, campaigns: &t.Campaigns, receipts: &t.Receipts}
	refunder := &refunder{
		gate: gate, recorder: recorder, reviver: reviver, guards: guards, ledger: ledger, usage: usage, excess: excess,
		clock: &t.Clock, budget: &t.Budget, campaigns: &t.Campaigns, codes: &t.Codes, journal: &t.Journal,
		meters: &t.Meters, receipts: &t.Receipts, uses: &t.Uses,
	}
	redeemer := &redeemer{
		gate: gate, recorder: recorder, reviver: reviver, guards: guards, ledger: ledger, usage: usage, excess: excess,
		profiles: profiles, refunder: refunder,
		clock: &t.Clock, budget: &t.Budget, campaigns: &t.Campaigns, codes: &t.Codes, customers: &t.Customers,
		journal: &t.Journal, meters: &t.Meters, receipts: &t.Receipts, reservations: &t.Reservations, uses: &t.Uses,
	}
	retirer := &retirer{gate: gate, recorder: recorder, residence: newResidenceRules(t), codes: &t.Codes, meters: &t.Meters}

	d := &dispatcher{gate: gate, reviver: reviver, tx: &t.Tx, budget: &t.Budget, journal: &t.Journal, meters: &t.Meters, receipts: &t.Receipts}
	keys.decideInner = d.decide

	d.handlers = []handler{
		journal.KindRedeem:  redeemer.applyRedeem,
		journal.KindOrder:   redeemer.applyOrder,
		journal.KindReplace: redeemer.applyReplace,
		journal.KindPast:    redeemer.applyPast,

		journal.KindRollback:      refunder.applyRollback,
		journal.KindOrderRollback: refunder.applyReversal,
		journal.KindReturn:        refunder.applyReversal,

		journal.KindRelease:  sessions.applyRelease,
		journal.KindTakeOver: sessions.applyTakeOver,

		journal.KindCreate:  issuer.applyCreate,
		journal.KindImport:  issuer.applyImport,
		journal.KindPublish: publisher.applyPublish,

		journal.KindEnable:   editor.applyEnable,
		journal.KindUpdate:   editor.applyUpdate,
		journal.KindDelete:   editor.applyDelete,
		journal.KindWithdraw: editor.applyWithdraw,

		journal.KindBalance:  cards.applyBalance,
		journal.KindPending:  cards.applyPending,
		journal.KindExpire:   cards.applyExpire,
		journal.KindTransfer: cards.applyTransfer,
		journal.KindTryPIN:   cards.applyTryPIN,

		journal.KindCustomer: profiles.applyCustomer,
		journal.KindForget:   profiles.applyForget,

		journal.KindSale:      sales.applySale,
		journal.KindHappening: sales.applyHappening,

		journal.KindClaim:   keys.applyClaim,
		journal.KindMessage: keys.applyMessage,

		journal.KindRetire:             retirer.applyRetire,
		journal.KindTrimCreations:      retirer.applyTrimCreations,
		journal.KindRetirePublications: retirer.applyRetirePublications,
		journal.KindPackIssues:         retirer.applyPackIssues,

		journal.KindCampaign: admin.applyCampaign,
		journal.KindFence:    admin.applyFence,
		journal.KindSettings: admin.applySettings,
		journal.KindArchive:  admin.applyArchive,
	}

	return d
}
