package discount

// Scope encoding: a count, then per scope:
//
//	others u8, excluded targets as in applicable_to,
//	selection count, then per selection: order u8, line units, units, targets

func appendScopes(dst []byte, scopes []Scope) []byte {
	dst = appendNumber(dst, int64(len(scopes)))
	for i := range scopes {
		s := &scopes[i]
		dst = appendNumber(appendTargets(append(dst, flagOf(s.Others)), s.Excluded), int64(len(s.Included)))
		for _, selection := range s.Included {
			dst = appendTargets(appendNumber(appendNumber(append(dst, byte(selection.Order)), selection.LineUnits), selection.Units), selection.Of)
		}
	}
	return dst
}

func (r *reader) scopes() (scopes []Scope) {
	for n := r.count(); n > 0 && r.Ok(); n-- {
		others := r.U8()
		s := Scope{Others: others == 1, Excluded: r.targets()}
		for k := r.count(); k > 0 && r.Ok(); k-- {
			selection := Selection{Order: SelectionOrder(r.U8()), LineUnits: r.number(), Units: r.number(), Of: r.targets()}
			if selection.Order > SelectDearestFirst || len(selection.Of) == 0 {
				r.Fail("no selection of lines")
			}
			s.Included = append(s.Included, selection)
		}
		if others > 1 {
			r.Fail("invalid boolean")
		}
		scopes = append(scopes, s)
	}
	return scopes
}
