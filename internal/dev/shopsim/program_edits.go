package shopsim

const (
	editedProgram = "Edited"
	editedCard    = "EDITED-POINTS"
	editedMember  = "edited-member"
)

// addProgramEdits attaches paid orders to the middle of a finished workload, between edits of their
// loyalty program. Nothing waits for the earnings worker, and the ending makes it settle them again, so the
// card equals the twin's only if each order earns by the program of its payment.
func (g *generator) addProgramEdits(w *Workload) {
	if !g.shop.has(featurePoints) || len(w.Traffic) == 0 {
		return
	}

	var s shop
	s.addProgram(editedProgram, object{"points": 0}, object{"loyalty": object{"type": "FIXED", "points": 10}})
	s.assignCode(editedProgram, editedCard, editedMember)
	w.Setup = append(w.Setup, g.scheduleAll(s.setup)...)

	edit := func(action string) Operation {
		return Operation{Kind: kindEdit, Request: post("/v1/campaigns/"+editedProgram+"/"+action, object{})}
	}
	pay := func(id string) Operation {
		order := object{"source_id": id, "customer": object{"source_id": editedMember}, "status": "PAID", "amount": 1000}

		return Operation{Kind: kindRecord, Request: post("/v1/orders", order)}
	}
	card := report("/v1/vouchers/" + editedCard)

	step := &w.Traffic[len(w.Traffic)/2]
	step.Extras = append(step.Extras, g.scheduleUnbooked([]Operation{
		pay("before-pause"), edit("disable"), pay("during-pause"), edit("enable"), card,
	})...)
	w.Audit = append(w.Audit, card)
}
