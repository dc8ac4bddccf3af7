"""Uses the neural service at ADDRESS with TOKEN through the module CLIENT. EmbeddingsIT starts it, and provides the models."""
import asyncio
import contextlib
import importlib
import sys

import numpy as np

ADDRESS, TOKEN, CLIENT = sys.argv[1:]
# One client per process, because Triton and KServe both define the protocol's messages.
api = importlib.import_module(CLIENT)
BEARER = "Bearer " + TOKEN
ROWS = np.array([[1, 2], [3, 4]], np.float32)
IMAGE = np.ones((640 * 640 * 3 // 2, 2), np.float32)


@contextlib.contextmanager
def refused(words):
    try:
        yield
    except Exception as error:
        assert words in str(error), repr(error)
    else:
        raise AssertionError("not refused: " + words)


def triton():
    client = api.InferenceServerClient(ADDRESS)

    def infer(model, values, datatype="FP32", **options):
        tensor = api.InferInput("x", list(values.shape), datatype)
        tensor.set_data_from_numpy(values)
        return client.infer(model, [tensor], headers={"authorization": BEARER}, **options).as_numpy("y")

    assert client.is_server_ready() and client.is_model_ready("twice", headers={"authorization": BEARER})
    assert (infer("twice", ROWS) == 2 * ROWS).all()
    assert (infer("twice", IMAGE, outputs=[api.InferRequestedOutput("y")]) == 2).all()
    assert infer("lower", np.array([b"ABC"], object), "BYTES").tolist() == [b"abc"]
    with refused("nothing"):
        infer("nothing", ROWS)
    with refused("the model takes"):
        infer("twice", ROWS.reshape(1, 4))
    with refused("67108864"):
        infer("twice", np.ones((8 << 20, 2), np.float32))


def request(model, binary=True):
    tensor = api.InferInput("x", list(ROWS.shape), "FP32")
    tensor.set_data_from_numpy(ROWS, binary_data=binary)
    return api.InferRequest(model, [tensor])


async def kserve_clients():
    rest = api.InferenceRESTClient(api.RESTConfig(protocol="v2"))
    for binary in True, False:
        answer = await rest.infer("http://" + ADDRESS, request("twice", binary), model_name="twice", headers={"Authorization": BEARER})
        assert (answer.outputs[0].as_numpy() == 2 * ROWS).all()
    with refused("no model"):
        await rest.infer("http://" + ADDRESS, request("nothing"), model_name="nothing", headers={"Authorization": BEARER})
    async with api.InferenceGRPCClient(ADDRESS) as grpc:
        answer = await grpc.infer(request("twice"), headers=[("authorization", BEARER)])
        assert (answer.outputs[0].as_numpy() == 2 * ROWS).all()


def openai_client():
    client = api.OpenAI(base_url=f"http://{ADDRESS}/v1", api_key=TOKEN)
    assert {"words", "twice"} <= {model.id for model in client.models.list()}
    assert np.allclose(client.embeddings.create(model="words", input="physician", dimensions=2).data[0].embedding, [0.8, 0.6])
    assert np.allclose(client.embeddings.create(model="words", input="physician", dimensions=1).data[0].embedding, [1])
    with refused("dimensions: is 3"):
        client.embeddings.create(model="words", input="soup", dimensions=3)
    with refused("no model"):
        client.embeddings.create(model="nothing", input="soup")


if CLIENT == "kserve":
    asyncio.run(kserve_clients())
elif CLIENT == "openai":
    openai_client()
else:
    triton()
