"""Downloads IBM's granite-4.0-350m (Apache 2.0) and writes it as GGUF with 8 bits per weight. Argument: the file to write."""
import json
import sys
import tempfile
from pathlib import Path

import gguf
import huggingface_hub
import ml_dtypes  # noqa: F401 (lets NumPy read bfloat16)
import numpy as np
import safetensors.numpy

TYPE = gguf.GGMLQuantizationType.Q8_0
NAMES = {"self_attn.q_proj": "attn_q", "self_attn.k_proj": "attn_k", "self_attn.v_proj": "attn_v", "self_attn.o_proj": "attn_output",
         "shared_mlp.output_linear": "ffn_down", "input_layernorm": "attn_norm", "post_attention_layernorm": "ffn_norm"}


def add_settings(writer, config):
    writer.add_attention_scale(config["attention_multiplier"])
    writer.add_embedding_scale(config["embedding_multiplier"])
    writer.add_residual_scale(config["residual_multiplier"])
    writer.add_logit_scale(config["logits_scaling"])
    writer.add_context_length(config["max_position_embeddings"])
    writer.add_embedding_length(config["hidden_size"])
    writer.add_block_count(config["num_hidden_layers"])
    writer.add_feed_forward_length(config["intermediate_size"])
    writer.add_head_count(config["num_attention_heads"])
    writer.add_head_count_kv(config["num_key_value_heads"])
    writer.add_layer_norm_rms_eps(config["rms_norm_eps"])
    writer.add_rope_freq_base(float(config["rope_theta"]))
    writer.add_rope_dimension_count(config["hidden_size"] // config["num_attention_heads"])
    writer.add_bos_token_id(config["bos_token_id"])
    writer.add_eos_token_id(config["eos_token_id"])
    writer.add_add_bos_token(False)


def add_tokenizer(writer, tokenizer, size):
    tokens = {index: (text, gguf.TokenType.NORMAL) for text, index in tokenizer["model"]["vocab"].items()}
    for added in tokenizer["added_tokens"]:
        tokens[added["id"]] = (added["content"], gguf.TokenType.CONTROL if added["special"] else gguf.TokenType.USER_DEFINED)
    texts, types = zip(*(tokens.get(index, (f"[PAD{index}]", gguf.TokenType.UNUSED)) for index in range(size)), strict=True)
    writer.add_tokenizer_model("gpt2")
    writer.add_tokenizer_pre("dbrx")
    writer.add_token_list(texts)
    writer.add_token_types(types)
    writer.add_token_merges([merge if isinstance(merge, str) else " ".join(merge) for merge in tokenizer["model"]["merges"]])


def renamed(name, weights, config):
    """The tensors that llama.cpp expects for one of the checkpoint."""
    if not name.startswith("model.layers."):
        return {{"model.embed_tokens": "token_embd", "model.norm": "output_norm", "lm_head": "output"}[name]: weights}
    layer, part = name.split(".", 3)[2:]
    if part == "shared_mlp.input_linear":
        return dict(zip((f"blk.{layer}.ffn_gate", f"blk.{layer}.ffn_up"), np.split(weights, 2), strict=True))
    heads = {"self_attn.q_proj": config["num_attention_heads"], "self_attn.k_proj": config["num_key_value_heads"]}.get(part)
    if heads:
        # llama.cpp rotates neighbouring rows, and Transformers the two halves of a head.
        weights = weights.reshape(heads, 2, -1, weights.shape[1]).swapaxes(1, 2).reshape(weights.shape)
    return {f"blk.{layer}.{NAMES[part]}": weights}


with tempfile.TemporaryDirectory() as folder:
    def fetched(name):
        return Path(huggingface_hub.hf_hub_download("ibm-granite/granite-4.0-350m", name, local_dir=folder))

    settings = json.loads(fetched("config.json").read_text())
    model = gguf.GGUFWriter(sys.argv[1], "granite")
    add_settings(model, settings)
    add_tokenizer(model, json.loads(fetched("tokenizer.json").read_text()), settings["vocab_size"])
    model.add_chat_template(fetched("chat_template.jinja").read_text())
    for key, stored in safetensors.numpy.load_file(fetched("model.safetensors")).items():
        for target, tensor in renamed(key.removesuffix(".weight"), stored.astype(np.float32), settings).items():
            if tensor.ndim == 1:
                model.add_tensor(f"{target}.weight", tensor)
            else:
                model.add_tensor(f"{target}.weight", gguf.quants.quantize(np.ascontiguousarray(tensor), TYPE), raw_dtype=TYPE)
    model.write_header_to_file()
    model.write_kv_data_to_file()
    model.write_tensors_to_file()
    model.close()
