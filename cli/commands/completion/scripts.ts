/** The completion script of each shell. They ask the CLI, and fall back to file names if it offers nothing. */
export const scripts: Readonly<Record<string, string>> = {
    bash: `
_pulumi_kubeadm() {
  local word rest
  COMPREPLY=()
  while IFS=$'\\t' read -r word rest; do
    [[ -z $word ]] || COMPREPLY+=("$word")
  done <<<"$("$1" __complete -- "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)"
}
complete -o default -F _pulumi_kubeadm pulumi-kubeadm`,
    zsh: `
_pulumi_kubeadm() {
  local -a found
  found=(\${(f)"$("\${words[1]}" __complete -- "\${(@Q)words[2,CURRENT]}" 2>/dev/null)"})
  found=(\${found/$'\\t'/:})
  _describe pulumi-kubeadm found || _files
}
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
compdef _pulumi_kubeadm pulumi-kubeadm`,
    fish: `
function __pulumi_kubeadm
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    $words[1] __complete -- $words[2..] "$current" 2>/dev/null | string match -r '.+'
    or __fish_complete_path "$current"
end
complete -c pulumi-kubeadm -f -a '(__pulumi_kubeadm)'`,
};
