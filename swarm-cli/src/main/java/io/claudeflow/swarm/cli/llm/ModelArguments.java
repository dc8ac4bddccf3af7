package io.claudeflow.swarm.cli.llm;

import io.claudeflow.swarm.api.v1alpha1.schema.Patterns;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.jobs.models.WantedModel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the models of a command line, and gives each {@code --endpoint}, {@code --key-env}, {@code --context} and {@code --price} to the model before it. The parser calls a
 * method after each value, with all values of that option so far.
 */
public final class ModelArguments {
    private List<String> names = List.of();
    private final List<Value> contexts = new ArrayList<>();
    private final List<Value> endpoints = new ArrayList<>();
    private final List<Value> keyVariables = new ArrayList<>();
    private final List<Value> prices = new ArrayList<>();

    /** @param model the index of the model before it; -1: there is none */
    private record Value(int model, String text) {}

    public void names(List<String> all) {
        names = List.copyOf(all);
    }

    public void endpoints(List<String> all) {
        addNew(all, endpoints);
    }

    public void keyVariables(List<String> all) {
        addNew(all, keyVariables);
    }

    public void prices(List<String> all) {
        addNew(all, prices);
    }

    public void contexts(List<String> all) {
        addNew(all, contexts);
    }

    /** The context of a job that names no model; null: none was given. Throws Invalid. */
    public @Nullable Integer contextOfDefault() {
        Usage.require(contexts.size() <= 1, "--context is given twice; put each one after its own --model");
        return contexts.isEmpty() ? null : tokens(contexts.getFirst().text());
    }

    private static @Nullable Integer tokens(@Nullable String context) {
        Usage.require(
                context == null || context.matches("[0-9]{1,8}") && WantedModel.isContext(Integer.parseInt(context)),
                "--context is " + context + ", but has to be a number of tokens from 1024 to 10000000, such as 32768");
        return context == null ? null : Integer.valueOf(context);
    }

    private void addNew(List<String> all, List<Value> known) {
        all.stream().skip(known.size()).forEach(text -> known.add(new Value(names.size() - 1, text)));
    }

    /** In their order. Throws Invalid. */
    public List<WantedModel> models() {
        Usage.require(!names.isEmpty() || endpoints.isEmpty() && keyVariables.isEmpty(),
                "--endpoint and --key-env describe a model; add --model NAME");
        Usage.require(names.size() <= Patterns.TASK_MODELS, "name at most " + Patterns.TASK_MODELS + " models");
        Usage.require(names.stream().noneMatch(String::isBlank),
                "the name of a model is empty; write it as PROVIDER/MODEL");
        return IntStream.range(0, names.size())
                .mapToObj(at -> new WantedModel(names.get(at), valueOf("--endpoint", endpoints, at),
                        valueOf("--key-env", keyVariables, at), valueOf("--price", prices, at),
                        tokens(valueOf("--context", contexts, at))))
                .toList();
    }

    private @Nullable String valueOf(String option, List<Value> values, int model) {
        Usage.require(names.size() == 1 || values.stream().allMatch(value -> value.model() >= 0),
                option + " belongs to the model before it; move it after its model");
        var own = values.stream().filter(value -> Math.max(0, value.model()) == model).toList();
        Usage.require(own.size() <= 1,
                option + " is given twice for " + names.get(model) + "; put each one after its own model");
        return own.isEmpty() ? null : own.getFirst().text();
    }
}
