package shard

import "github.com/scrip-engine/scrip/shard/tables"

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
	retirer := &retirer{gate: gate, recorder: recorder, residence: newResidenceRules(t), codes: &t.Codes}

	d := &dispatcher{gate: gate, reviver: reviver, tx: &t.Tx, budget: &t.Budget, journal: &t.Journal, meters: &t.Meters, receipts: &t.Receipts}
	keys.decideInner = d.decide

	d.handlers = []handler{
		KindRedeem:  redeemer.applyRedeem,
		KindOrder:   redeemer.applyOrder,
		KindReplace: redeemer.applyReplace,
		KindPast:    redeemer.applyPast,

		KindRollback:      refunder.applyRollback,
		KindOrderRollback: refunder.applyReversal,
		KindReturn:        refunder.applyReversal,

		KindRelease:  sessions.applyRelease,
		KindTakeOver: sessions.applyTakeOver,

		KindCreate:  issuer.applyCreate,
		KindImport:  issuer.applyImport,
		KindPublish: publisher.applyPublish,

		KindEnable:   editor.applyEnable,
		KindUpdate:   editor.applyUpdate,
		KindDelete:   editor.applyDelete,
		KindWithdraw: editor.applyWithdraw,

		KindBalance:  cards.applyBalance,
		KindPending:  cards.applyPending,
		KindExpire:   cards.applyExpire,
		KindTransfer: cards.applyTransfer,
		KindTryPIN:   cards.applyTryPIN,

		KindCustomer: profiles.applyCustomer,
		KindForget:   profiles.applyForget,

		KindSale:      sales.applySale,
		KindHappening: sales.applyHappening,

		KindClaim:   keys.applyClaim,
		KindMessage: keys.applyMessage,

		KindRetire:        retirer.applyRetire,
		KindTrimCreations: retirer.applyTrimCreations,

		KindCampaign: admin.applyCampaign,
		KindFence:    admin.applyFence,
		KindSettings: admin.applySettings,
		KindArchive:  admin.applyArchive,
	}

	return d
}
