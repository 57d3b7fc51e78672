package test

import (
	"context"
	"io"
	"os"
	"path"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// asksNobody are the methods that have a Call and are for everybody: the ways in, and what is no secret.
var asksNobody = map[string]bool{"EnterStaff": true, "ResetStaffPassword": true, "SendPortalCode": true, "OwnProject": true, "WhoseDefaults": true}

// Without it a new method forgets to ask who calls, and whoever has any key of the project reads or changes what is not hers.
func TestEveryMethodAuthorizesCaller(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("x", `,"type":"AUTO_UPDATE"`, "")
	// Requests that are read first, and have to make sense.
	consents := map[string]any{
		"AssignValidationRule": bootstraptest.Decode[wire.ValidationRuleAssign](t, `{"campaign":"x"}`),
		"CreateReward":         bootstraptest.Decode[wire.RewardPut](t, `{"name":"x","parameters":{"campaign":{"id":"x"}}}`),
		"Prices":               &wire.PricesRequest{Order: &wire.Order{Items: []wire.OrderItem{{SourceID: "x"}}}},
		"Redeem":               &wire.RedeemRequest{Redeemables: []wire.Redeemable{{Object: wire.ObjectVoucher, ID: "x"}}},
		"Validate":             &wire.RedeemRequest{Redeemables: []wire.Redeemable{{Object: wire.ObjectVoucher, ID: "x"}}},
		"UpdateBeyondLimit":    &wire.BeyondLimitUpdate{Status: wire.BeyondDone},
	}
	for name, method := range calledMethods(t, w.Engine.Engine) {
		name = path.Ext(name)[1:]
		if asksNobody[name] || !takes[Call](method.Type()) {
			continue
		}
		refuses := func(filled bool) bool {
			var args []reflect.Value
			callback := make(errorCallback, 1)
			for j := range method.Type().NumIn() {
				arg := reflect.New(method.Type().In(j)).Elem()
				switch into := arg.Addr().Interface().(type) {
				case *Call:
					into.Caller.Project = w.c.Caller.Project // and no role in it
				case *context.Context:
					*into = t.Context()
				case *Answered:
					*into = callback
				case *io.Writer:
					*into = io.Discard
				case *io.Reader:
					*into = strings.NewReader("")
				default:
					if own := reflect.ValueOf(consents[name]); own.IsValid() && own.Type() == arg.Type() {
						arg.Set(own)
					} else if filled {
						fill(arg)
					} else if arg.Kind() == reflect.Pointer {
						arg.Set(reflect.New(arg.Type().Elem()))
					}
				}
				args = append(args, arg)
			}
			var err error
			if out := method.Call(args); len(out) > 0 {
				err, _ = out[len(out)-1].Interface().(error)
			} else {
				err = <-callback
			}
			if err == nil {
				t.Errorf("%s answers nobody", name)
			}
			return core.IsKey(err, wire.KeyForbidden) || core.IsKey(err, wire.KeyUnauthorized)
		}
		if empty, filled := refuses(false), refuses(true); !empty && !filled {
			t.Errorf("%s asks for other things than who calls: say in said what it wants", name)
		}
	}
}

// calledMethods returns the methods of Engine, and those of the services that other packages call, by
// their qualified names.
func calledMethods(t *testing.T, e *engine.Engine) map[string]reflect.Value {
	methods := map[string]reflect.Value{}
	for method, value := range reflect.ValueOf(e).Methods() {
		methods["Engine."+method.Name] = value
	}

	source := sourceOf(t, "httpapi", "bench", "internal/cli", "internal/server/demo", "internal/server")
	source = strings.ReplaceAll(source, ".calls.checkout.", ".Redemption.")

	selectors := map[string]bool{}
	for _, selector := range regexp.MustCompile(`\.[A-Z]\w*\.[A-Z]\w*`).FindAllString(source, -1) {
		selectors[selector[1:]] = true
	}

	for field, service := range reflect.ValueOf(e.Services()).Elem().Fields() {
		if !field.IsExported() {
			continue
		}

		for method, value := range service.Methods() {
			if name := field.Name + "." + method.Name; selectors[name] {
				methods[name] = value
			}
		}
	}

	if len(methods) < 350 {
		t.Fatalf("found %d methods, want at least 350: do handlers name the services differently?", len(methods))
	}

	return methods
}

// sourceOf returns the concatenated files of packages, without their tests.
func sourceOf(t *testing.T, dirs ...string) string {
	var source strings.Builder

	for _, dir := range dirs {
		files, err := filepath.Glob(filepath.Join("../..", dir, "*.go"))
		if err != nil {
			t.Fatal(err)
		}

		for _, file := range files {
			if strings.HasSuffix(file, "_test.go") {
				continue
			}

			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			source.Write(text)
		}
	}

	return source.String()
}

func takes[T any](method reflect.Type) bool {
	for arg := range method.Ins() {
		if arg == reflect.TypeFor[T]() {
			return true
		}
	}
	return false
}

// fill gives a request something in each field, so that none is missing.
func fill(v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		v.SetString("x")
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int64:
		v.SetInt(1)
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		if v.Elem().Kind() == reflect.Struct {
			for i := range v.Elem().NumField() {
				if f := v.Elem().Field(i); f.CanSet() && f.Kind() != reflect.Pointer {
					fill(f)
				}
			}
		}
	case reflect.Slice:
		if v.Type().Elem().Kind() == reflect.String {
			v.Set(reflect.ValueOf([]string{"x"}).Convert(v.Type()))
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Field(i); f.CanSet() && f.Kind() != reflect.Pointer {
				fill(f)
			}
		}
	}
}

// errorCallback receives the result of an asynchronous method.
type errorCallback chan error

func (c errorCallback) Answered(err error) { c <- err }
