"""Continues a text with a language model, and yields each token as soon as it is computed."""

import torch
from transformers import AutoModelForCausalLM, AutoTokenizer

import mobula


class Generator:
    def __init__(self, name):
        self.device = "cuda" if torch.cuda.is_available() else "cpu"
        self.tokenizer = AutoTokenizer.from_pretrained(name)
        self.model = AutoModelForCausalLM.from_pretrained(name).to(self.device)

    def generate(self, prompt: str, tokens: int = 40, temperature: float = 0.8):
        new = self.tokenizer.encode(prompt)
        limit = self.model.config.max_position_embeddings
        if not new or tokens < 1 or temperature < 0:
            raise mobula.BadInput("Give a prompt, at least 1 token, and a temperature of at least 0")
        if len(new) + tokens > limit:
            raise mobula.BadInput(f"The prompt has {len(new)} tokens, and the model takes {limit} with its answer")
        cache, unsent = None, []
        for left in reversed(range(tokens)):
            token, cache = self.next_token(new, cache, temperature)
            if token == self.tokenizer.eos_token_id:
                return
            new, unsent = [token], [*unsent, token]
            text = self.tokenizer.decode(unsent)
            if not text.endswith("\ufffd") or not left:  # a character may need several tokens
                unsent = []
                yield text

    @torch.inference_mode()
    def next_token(self, new, cache, temperature):
        output = self.model(torch.tensor([new], device=self.device), past_key_values=cache)
        scores, best = output.logits[0, -1].double().topk(50)
        choice = torch.multinomial(((scores - scores[0]) / temperature).softmax(0), 1).item() if temperature else 0
        return best[choice].item(), output.past_key_values
