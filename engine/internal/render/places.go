package render

import "encoding/binary"

// narrowPlacesMax is the number of children whose indexes take a byte each. Those of a larger order,
// which needs format 7, take two.
const narrowPlacesMax = 256

// EncodePlaces appends the value of journal.TagPlaces for the indexes of the children in response order.
func EncodePlaces(places []byte, order []uint16) []byte {
	for _, child := range order {
		if len(order) <= narrowPlacesMax {
			places = append(places, byte(child))
		} else {
			places = binary.LittleEndian.AppendUint16(places, child)
		}
	}

	return places
}

// decodePlaces fills order, unless the places are for another number of children.
func decodePlaces(order []int, places []byte) {
	for i := range order {
		switch {
		case len(places) == len(order):
			order[i] = int(places[i])
		case len(places) == 2*len(order) && len(order) > narrowPlacesMax:
			order[i] = int(binary.LittleEndian.Uint16(places[2*i:]))
		}
	}
}
