package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/types"
	"strings"
)

var errCannotWait = errors.New("to wait for the barrier, it must take a context and return an error; " +
	"mark it local in api.txt only if it may read stale state")

// forwardAfterBarrier writes an Engine method that calls d between BeginRequest and EndRequest.
func (g *generator) forwardAfterBarrier(d decl, signature string, args []string) error {
	expr, err := parser.ParseExpr("func" + signature)
	if err != nil {
		return err
	}

	public := expr.(*ast.FuncType)
	params, results := typesOf(public.Params), typesOf(public.Results)

	takesContext := len(params) > 0 && params[0] == "context.Context"
	returnsError := len(results) > 0 && results[len(results)-1] == "error"

	if !takesContext || !returnsError {
		return errCannotWait
	}

	var zeros, values string
	for i, result := range results[:len(results)-1] {
		zeros += zeroOf(result) + ", "
		values += fmt.Sprintf("r%d, ", i)
	}

	assign := ":="
	if values == "" {
		assign = "="
	}

	ctx, call := args[0], callAmong(params, args)

	fmt.Fprintf(&g.body, "func (e *Engine) %s%s {\n", d.name, signature)
	fmt.Fprintf(&g.body, "%s, failure := e.core.BeginRequest(%[1]s, %s)\n", ctx, call)
	fmt.Fprintf(&g.body, "if failure != nil {\nreturn %sfailure\n}\n", zeros)
	fmt.Fprintf(&g.body, "%sfailure %s %s.%s(%s)\n", values, assign, d.target, d.name, strings.Join(args, ", "))
	fmt.Fprintf(&g.body, "return %se.core.EndRequest(%s, %s, failure)\n}\n", values, ctx, call)

	return nil
}

// typesOf returns one type for each parameter or result.
func typesOf(fields *ast.FieldList) (all []string) {
	if fields == nil {
		return nil
	}

	for _, field := range fields.List {
		for range max(len(field.Names), 1) {
			all = append(all, types.ExprString(field.Type))
		}
	}

	return all
}

func zeroOf(typ string) string {
	if strings.HasPrefix(typ, "*") {
		return "nil"
	}

	return "*new(" + typ + ")"
}

// callAmong returns an expression for a pointer to the method's Call.
func callAmong(params, args []string) string {
	for i, param := range params {
		switch param {
		case "Call":
			return "&" + args[i]
		case "*Call":
			return args[i]
		}
	}

	return "new(Call)"
}
