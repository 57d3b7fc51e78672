package wire

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
)

func decodeOneLine(line string) (OrderItem, error) {
	items, err := DecodeItems([]byte("[" + line + "]"))
	if err != nil {
		return OrderItem{}, err
	}

	return items[0], nil
}

func TestMeasuredAndNegativeLines(t *testing.T) {
	t.Parallel()

	for sent, want := range map[string]string{
		`{"quantity":0.35}`:                        `{"quantity":0.35,"measured":true}`,
		`{"quantity":"2.500"}`:                     `{"quantity":2.5,"measured":true}`,
		`{"qty":1e-3}`:                             `{"quantity":0.001,"measured":true}`,
		`{"quantity":0.30000000000000004}`:         `{"quantity":0.3,"measured":true}`,
		`{"quantity":2.000}`:                       `{"quantity":2}`,
		`{"quantity":2,"measured":true}`:           `{"quantity":2,"measured":true}`,
		`{"measured":true}`:                        `{"quantity":1,"measured":true}`,
		`{"quantity":0,"measured":true}`:           `{"quantity":0}`,
		`{"quantity":0.5,"measured":false}`:        `{"quantity":0.5,"measured":true}`,
		`{"returned_quantity":1,"quantity":2.5}`:   `{"quantity":2.5,"measured":true,"returned_quantity":1}`,
		`{"quantity":2.5,"returned_quantity":0.1}`: `{"quantity":2.5,"measured":true,"returned_quantity":0.1}`,
		`{"quantity":3,"price":-110}`:              `{"quantity":3,"price":-110}`,
		`{"amount":"-330"}`:                        `{"amount":-330}`,
	} {
		line, err := decodeOneLine(sent)
		if got := string(AppendItems(nil, []OrderItem{line})); err != nil || got != "["+want+"]" {
			t.Errorf("%s = %s, error %v, want %s", sent, got, err, want)
		}
	}
}

func TestInvalidMeasuredAndNegativeLines(t *testing.T) {
	t.Parallel()

	for sent, want := range map[string]string{
		`{"quantity":0.0004}`:                      "quantity must have at most three decimals",
		`{"quantity":1000000.001}`:                 "quantity must not exceed 1000000",
		`{"quantity":1000001,"measured":true}`:     "quantity must not exceed 1000000",
		`{"quantity":-3,"price":110}`:              "send a negative price",
		`{"quantity":-0.5}`:                        "send a negative price",
		`{"quantity":2,"returned_quantity":0.5}`:   "returned_quantity must be an integer",
		`{"price":-110,"amount":330}`:              "price must not be negative",
		`{"amount":-330,"exclusive_tax_amount":5}`: "exclusive_tax_amount must be 0",
		`{"product":{"price":-1}}`:                 "price must not be negative",
	} {
		_, err := decodeOneLine(sent)
		if invalid, ok := errors.AsType[*FieldError](err); !ok || !strings.Contains(invalid.Error(), want) {
			t.Errorf("%s: error = %v, want %q", sent, err, want)
		}
	}
}

func TestMeasuredAndNegativeLinesInMajorUnits(t *testing.T) {
	t.Parallel()

	var order Order
	if err := Decode([]byte(`{"amount":510,"items":[{"quantity":0.35,"price":"24.00"},{"quantity":3,"price":-1.1}]}`), &order); err != nil {
		t.Fatal(err)
	}

	if cheese, empties := order.Items[0].Price.Value, order.Items[1].Price.Value; cheese != 2400 || empties != -110 {
		t.Errorf("prices = %d and %d, want 2400 and -110", cheese, empties)
	}
}

func TestMeasuresSurviveEveryEncoding(t *testing.T) {
	t.Parallel()

	rng := rand.New(rand.NewPCG(1, 2))

	for range 2000 {
		measure := 1 + Measure(rng.Int64N(int64(MeasureMax))>>rng.IntN(30))
		line := OrderItem{Quantity: Some[int64](1), Measure: measure, ReturnedQuantity: Some(rng.Int64N(int64(measure)))}

		wantSameAfterJSON(t, line, func(text []byte, into *OrderItem) (err error) {
			*into, err = decodeOneLine(string(text))
			return err
		})
		wantSameAfterJSON(t, line, unmarshalInto)
		wantSameAfterJSON(t, OrderItemCalculated{OrderItem: line, Object: "order_item", Line: Some[int64](2)}, unmarshalInto)
		wantSameAfterJSON(t, ReturnedItem{Line: 1, Quantity: int64(measure), Left: line.ReturnedQuantity.Value, Measured: true}, unmarshalInto)

		if measure%MeasureUnit != 0 {
			wantSameAfterJSON(t, ReturnItem{ProductID: fmt.Sprint(measure), Measure: measure}, Decode)
		}
	}
}

func unmarshalInto[T any](text []byte, into *T) error { return json.Unmarshal(text, into) }

func wantSameAfterJSON[T any](t *testing.T, want T, decode func([]byte, *T) error) {
	t.Helper()

	var got T

	text, err := json.Marshal(want)
	if err = errors.Join(err, decode(text, &got)); err != nil || !reflect.DeepEqual(got, want) {
		t.Fatalf("%s came back as %+v, error %v", text, got, err)
	}
}
