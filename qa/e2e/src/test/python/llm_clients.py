"""A call of a tool and its answer with each official client, with and without streaming. The clients get no settings."""
import asyncio
import json
import sys

import agents
import anthropic
import openai

PROMPT = 'CALL add {"a": 2, "b": 3}\nSAY LAST'
SCHEMA = {"type": "object", "properties": {"a": {"type": "integer"}, "b": {"type": "integer"}}}


def add(a: int, b: int) -> int:
    """Adds two numbers."""
    return a + b


def chat(stream):
    def ask():
        answer = openai.OpenAI().chat.completions.create(model="any", messages=messages, stream=stream, tools=[
            {"type": "function", "function": {"name": "add", "parameters": SCHEMA}}])
        # Most programs expect a choice in every chunk.
        return [chunk.choices[0].delta for chunk in answer][0] if stream else answer.choices[0].message

    messages = [{"role": "user", "content": PROMPT}]
    call = ask().tool_calls[0]
    messages += [{"role": "assistant", "tool_calls": [call.to_dict()]},
                 {"role": "tool", "tool_call_id": call.id, "content": str(add(**json.loads(call.function.arguments)))}]
    return ask().content


def responses(stream):
    def ask():
        answer = openai.OpenAI().responses.create(model="any", input=items, stream=stream, tools=[
            {"type": "function", "name": "add", "parameters": SCHEMA}])
        return list(answer)[-1].response if stream else answer

    items = [{"role": "user", "content": PROMPT}]
    call = ask().output[0]
    items += [call, {"type": "function_call_output", "call_id": call.call_id, "output": str(add(**json.loads(call.arguments)))}]
    return ask().output_text


def claude(stream):
    def ask():
        request = {"model": "any", "max_tokens": 100, "messages": messages, "tools": [{"name": "add", "input_schema": SCHEMA}]}
        if not stream:
            return anthropic.Anthropic().messages.create(**request)
        # This adds ?beta=true, as Claude Code does.
        with anthropic.Anthropic().beta.messages.stream(**request) as events:
            return events.get_final_message()

    messages = [{"role": "user", "content": PROMPT}]
    call = ask().content[0]
    messages += [{"role": "assistant", "content": [call]},
                 {"role": "user", "content": [{"type": "tool_result", "tool_use_id": call.id, "content": str(add(**call.input))}]}]
    return ask().content[0].text


def agent(stream):
    async def run():
        adder = agents.Agent(name="adder", tools=[agents.function_tool(add)])
        if not stream:
            return (await agents.Runner.run(adder, PROMPT)).final_output
        result = agents.Runner.run_streamed(adder, PROMPT)
        async for _ in result.stream_events():
            pass
        return result.final_output

    return LOOP.run_until_complete(run())


LOOP = asyncio.new_event_loop()
for client in (chat, responses, claude, agent):
    for streaming in (False, True):
        try:
            print(f"{client.__name__} stream={streaming}: {client(streaming)}")
        except (openai.APIStatusError, anthropic.APIStatusError) as error:
            if "--report-errors" not in sys.argv:
                raise
            print(error)
